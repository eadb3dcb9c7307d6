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
final class PacedFileOutputStream extends OutputStream {

  /** Small enough that a concurrent commit is barely delayed. */
  private static final int SYNC_INTERVAL_BYTES = 256 << 10;

  private final FileChannel channel;
  private final DiskSyncQueue syncQueue;
  private int unsyncedBytes;

  /**
   * @param file an existing empty file
   * @param syncQueue the sync queue of its disk
   */
  PacedFileOutputStream(Path file, DiskSyncQueue syncQueue) throws IOException {
    this.channel = FileChannel.open(file, StandardOpenOption.WRITE);
    this.syncQueue = syncQueue;
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int count) throws IOException {
    ByteBuffer rest = ByteBuffer.wrap(bytes, offset, count);
    while (rest.hasRemaining()) {
      unsyncedBytes += channel.write(rest);
    }
    if (unsyncedBytes >= SYNC_INTERVAL_BYTES) {
      syncQueue.runSerially(() -> channel.force(false));
      unsyncedBytes = 0;
    }
  }

  /** Does not sync the last bytes. The code that stores the file does that. */
  @Override
  public void close() throws IOException {
    channel.close();
  }
}
