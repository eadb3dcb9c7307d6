package io.kodama.feature.importexport.imports.line;

import io.kodama.feature.importexport.imports.BoundedLineReader;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** A line reader with bounded lookahead. Not thread-safe. */
final class LookaheadLineReader implements AutoCloseable {

  private static final int MAX_LINES_AHEAD = 2_000;
  private static final int MAX_LENGTH_AHEAD = 1_000_000;

  private final BoundedLineReader lines;
  private final Deque<String> ahead = new ArrayDeque<>();
  private final LongConsumer tooLong;
  private long number;

  /**
   * @param tooLong receives the number of each line whose end was cut off
   */
  LookaheadLineReader(BoundedLineReader lines, LongConsumer tooLong) {
    this.lines = lines;
    this.tooLong = tooLong;
  }

  private @Nullable String read() throws IOException {
    String line = lines.next();
    if (lines.isTooLong()) {
      tooLong.accept(lines.number());
    }
    return line;
  }

  @Nullable String next() throws IOException {
    number++;
    return ahead.isEmpty() ? read() : ahead.remove();
  }

  /** Returns the 1-based number of the last line read. */
  long number() {
    return number;
  }

  /** Reads the following lines without consuming them. */
  interface Lookahead {

    /** Returns null at the end of the file, or after 2,000 lines or a million characters. */
    @Nullable String next() throws IOException;
  }

  Lookahead lookahead() {
    Iterator<String> buffered = ahead.iterator();
    return new Lookahead() {
      private boolean isBeyond;
      private int count;
      private int length;

      @Override
      public @Nullable String next() throws IOException {
        if (count++ >= MAX_LINES_AHEAD || length > MAX_LENGTH_AHEAD) {
          return null;
        }
        isBeyond = isBeyond || !buffered.hasNext();
        String line = isBeyond ? read() : buffered.next();
        if (line != null) {
          length += line.length();
          if (isBeyond) {
            ahead.add(line);
          }
        }
        return line;
      }
    };
  }

  @Override
  public void close() throws IOException {
    lines.close();
  }
}
