package io.kodama.platform.blob;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Writes a temporary file and syncs it in small steps. Otherwise the operating system would buffer
 * megabytes and flush them at once, delaying the database's next commit and therefore a message.
 */
final class DraftStream extends OutputStream {

  /** Small enough that a concurrent commit is barely delayed. */
  private static final int AT_ONCE = 256 << 10;

  private final FileChannel channel;
  private final SyncTurns turns;
  private int waiting;

  /**
   * @param draft an existing empty file
   * @param turns the sync queue of its disk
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

  /** Does not sync the last bytes. The code that stores the file does that. */
  @Override
  public void close() throws IOException {
    channel.close();
  }
}
