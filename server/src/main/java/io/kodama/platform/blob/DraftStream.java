package io.kodama.platform.blob;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Writes a draft at the pace of the disk. The system would otherwise collect megabytes and write
 * them at once, and the database's next commit, that is a message, would wait behind all of them.
 */
final class DraftStream extends OutputStream {

  /** Little enough that a commit which comes meanwhile hardly waits. */
  private static final int AT_ONCE = 256 << 10;

  private final FileChannel channel;
  private final SyncTurns turns;
  private int waiting;

  /**
   * @param draft is there, and empty
   * @param turns of the disk
   */
  DraftStream(Path draft, SyncTurns turns) throws IOException {
    this.channel = FileChannel.open(draft, StandardOpenOption.WRITE);
    this.turns = turns;
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int count) throws IOException {
    ByteBuffer rest = ByteBuffer.wrap(bytes, offset, count);
    while (rest.hasRemaining()) {
      waiting += channel.write(rest);
    }
    if (waiting >= AT_ONCE) {
      turns.take(() -> channel.force(false));
      waiting = 0;
    }
  }

  /** Without syncing the last bytes: who keeps the draft does. */
  @Override
  public void close() throws IOException {
    channel.close();
  }
}
