package io.kodama.platform.blob.s3;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Reads a byte range of a local file. Not thread-safe. */
final class FileRangeInputStream extends InputStream {

  private final InputStream file;
  private long remaining;

  private FileRangeInputStream(InputStream file, long length) {
    this.file = file;
    this.remaining = length;
  }

  /**
   * @throws UncheckedIOException if the file cannot be read
   */
  static FileRangeInputStream open(Path path, long from, long length) {
    try {
      FileChannel channel = FileChannel.open(path, StandardOpenOption.READ);
      return new FileRangeInputStream(Channels.newInputStream(channel.position(from)), length);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    if (remaining == 0) {
      return -1;
    }
    int read = file.read(bytes, offset, (int) Math.min(remaining, length));
    remaining -= Math.max(0, read);
    return read;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
