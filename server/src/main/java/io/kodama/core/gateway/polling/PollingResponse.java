package io.kodama.core.gateway.polling;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The body of a response: a status line, and one line for each frame. It refers to the frames of
 * its session, and copies only one piece at a time. One thread reads it, once.
 */
public final class PollingResponse {

  private static final byte[][] NO_FRAMES = {};

  private final byte[] head;
  private final AtomicReference<byte[] @Nullable []> frames;
  private final int length;
  private int remaining;

  /** The frame at which the next piece starts, or -1 for the head. */
  private int line = -1;

  /** The position in that line, or -1 for the line feed that precedes it. */
  private int offset;

  /**
   * @param frames the session may append frames, and sets it to null when it no longer holds them.
   *     A response that its client does not read therefore keeps no frame alive.
   */
  PollingResponse(String status, AtomicReference<byte[] @Nullable []> frames, int frameBytes) {
    this(status.getBytes(UTF_8), frames, frameBytes);
  }

  private PollingResponse(
      byte[] head, AtomicReference<byte[] @Nullable []> frames, int frameBytes) {
    this.head = head;
    this.frames = frames;
    this.length = head.length + frameBytes;
    this.remaining = length;
  }

  static PollingResponse of(String status) {
    return of(status.getBytes(UTF_8));
  }

  /** Wraps a complete body, such as one from another gateway. */
  static PollingResponse of(byte[] body) {
    return new PollingResponse(body, new AtomicReference<>(NO_FRAMES), 0);
  }

  public int length() {
    return length;
  }

  public boolean hasRemaining() {
    return remaining > 0;
  }

  /**
   * Returns the next piece, or null if the session has ended or its frames were confirmed. A body
   * that shares nothing is one piece.
   */
  public byte @Nullable [] next(int maxBytes) {
    byte[][] texts = frames.get();
    if (texts == null) {
      return null;
    }
    if (length == head.length) {
      remaining = 0;
      return head;
    }
    ByteBuffer piece = ByteBuffer.allocate(Math.min(maxBytes, remaining));
    remaining -= piece.capacity();
    while (piece.hasRemaining()) {
      if (offset < 0) {
        piece.put((byte) '\n');
        offset = 0;
      }
      byte[] text = line < 0 ? head : texts[line];
      int count = Math.min(text.length - offset, piece.remaining());
      piece.put(text, offset, count);
      offset += count;
      if (offset == text.length) {
        line++;
        offset = -1;
      }
    }
    return piece.array();
  }
}
