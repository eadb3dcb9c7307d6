package io.kodama.feature.mailbox.mime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;

/** Reads the lines of a stream in constant memory, with their offsets. Not thread-safe. */
final class LineScanner implements Closeable {

  /** The rest of a longer line is skipped. RFC 5322 allows 998 bytes. */
  private static final int MAX_LINE_BYTES = 16 << 10;

  private final InputStream in;
  private final byte[] buffer = new byte[8 << 10];
  private final byte[] line = new byte[MAX_LINE_BYTES];
  private int bufferAt;
  private int bufferEnd;
  private int length;
  private long end;
  private long next;

  /**
   * @param offset that of the first byte
   */
  LineScanner(InputStream in, long offset) {
    this.in = in;
    this.next = offset;
  }

  /** Moves to the next line, or returns false if there is none. */
  boolean advance() throws IOException {
    long start = next;
    end = start;
    length = 0;
    for (int b = read(); b >= 0 && b != '\n'; b = read()) {
      if (length < line.length) {
        line[length++] = (byte) b;
      }
      if (b != '\r') {
        end = next;
      }
    }
    length = (int) Math.min(length, end - start);
    return next > start;
  }

  private int read() throws IOException {
    if (bufferAt == bufferEnd) {
      bufferAt = 0;
      bufferEnd = Math.max(0, in.read(buffer));
      if (bufferEnd == 0) {
        return -1;
      }
    }
    next++;
    return buffer[bufferAt++] & 0xff;
  }

  boolean startsWith(char first) {
    return length > 0 && line[0] == first;
  }

  /** Returns the line without its line break, with one character for each byte. */
  String text() {
    return new String(line, 0, length, ISO_8859_1);
  }

  /** Returns the offset of the line break. */
  long end() {
    return end;
  }

  /** Returns the offset of the next line. */
  long next() {
    return next;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
