package io.kodama.app.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/** The size and CRC-32C of some content. Detects damage at the speed of the disk. */
record Fingerprint(long size, long crc) {

  private static final int BUFFER_BYTES = 64 * 1024;

  static Fingerprint of(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return of(in);
    }
  }

  static Fingerprint of(InputStream in) throws IOException {
    return copy(in, OutputStream.nullOutputStream());
  }

  /** Copies a stream, and returns the fingerprint of its content. */
  static Fingerprint copy(InputStream in, OutputStream out) throws IOException {
    CRC32C crc = new CRC32C();
    byte[] buffer = new byte[BUFFER_BYTES];
    long size = 0;
    for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
      crc.update(buffer, 0, count);
      out.write(buffer, 0, count);
      size += count;
    }
    return new Fingerprint(size, crc.getValue());
  }

  /** Parses the result of {@link #toString}. */
  static Fingerprint parse(String text) {
    String[] parts = text.split("-", 2);
    return new Fingerprint(Long.parseLong(parts[0]), Long.parseLong(parts[1], 16));
  }

  @Override
  public String toString() {
    return size + "-" + HexFormat.of().toHexDigits((int) crc);
  }
}
