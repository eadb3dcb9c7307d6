package io.kodama.feature.importexport.imports;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import org.jspecify.annotations.Nullable;

/** Reads lines that end in LF, CRLF or CR, without the byte order mark. Not thread-safe. */
public final class BoundedLineReader implements AutoCloseable {

  private static final char BYTE_ORDER_MARK = '\uFEFF';

  private final BufferedReader text;
  private final int maxLength;
  private long number;
  private boolean isTooLong;
  private boolean isAfterReturn;

  /**
   * @param maxLength the maximum line length in characters; the excess is skipped
   */
  public BoundedLineReader(InputStream bytes, Charset charset, int maxLength) {
    this.text = new BufferedReader(new InputStreamReader(bytes, charset), 1 << 16);
    this.maxLength = maxLength;
  }

  /** Returns the next line without its terminator, or null at the end of input. */
  public @Nullable String next() throws IOException {
    StringBuilder line = new StringBuilder();
    isTooLong = false;
    int c = text.read();
    if (c == '\n' && isAfterReturn) {
      c = text.read();
    }
    if (c < 0) {
      return null;
    }
    number++;
    for (int length = 1; c >= 0 && c != '\n' && c != '\r'; c = text.read(), length++) {
      if (line.length() < maxLength) {
        line.append((char) c);
      } else if (length <= JsonRecords.MAX_LENGTH) {
        isTooLong = true;
      } else {
        throw new ImportLimitException(
            "Line %,d is longer than %,d characters. Remove or shorten it and import again."
                .formatted(number, JsonRecords.MAX_LENGTH));
      }
    }
    isAfterReturn = c == '\r';
    if (number == 1 && !line.isEmpty() && line.charAt(0) == BYTE_ORDER_MARK) {
      line.deleteCharAt(0);
    }
    return line.toString();
  }

  /** Returns the 1-based number of the last line read. */
  public long number() {
    return number;
  }

  /** Returns true if the last line read was truncated. */
  public boolean isTooLong() {
    return isTooLong;
  }

  @Override
  public void close() throws IOException {
    text.close();
  }
}
