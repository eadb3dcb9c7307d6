package io.kodama.platform.media;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Predicate;

/** Edits metadata that a file stores in several pieces. */
final class MetadataFragments {

  private static final int MAX_BYTES = 16 << 20;

  private MetadataFragments() {}

  /**
   * Passes the pieces to the editor as one buffer and writes its changes back.
   *
   * @param editor returns whether it changed anything
   * @return whether anything changed
   */
  static boolean edit(List<ByteBuffer> pieces, ScrubBudget budget, Predicate<ByteBuffer> editor) {
    if (!budget.spend(pieces.size())) {
      return false;
    }
    long size = pieces.stream().mapToLong(ByteBuffer::limit).sum();
    if (size == 0 || size > MAX_BYTES || !budget.spend(size)) {
      return false;
    }
    ByteBuffer whole = ByteBuffer.allocate((int) size);
    pieces.forEach(piece -> whole.put(piece.duplicate()));
    if (!editor.test(whole)) {
      return false;
    }
    int at = 0;
    for (ByteBuffer piece : pieces) {
      piece.put(0, whole, at, piece.limit());
      at += piece.limit();
    }
    return true;
  }
}
