package io.kodama.platform.blob.s3;

import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * Part of a file as it comes from the store. Where that breaks off, the rest is asked for, as long
 * as something arrives in between. For one thread, which it blocks.
 */
final class Download extends InputStream {

  private static final Logger LOG = LoggerFactory.getLogger(Download.class);

  /** Times that it is asked for again without a byte in between. */
  private static final int TRIES = 2;

  /** Asks the store for what begins at a byte. */
  @FunctionalInterface
  interface Opening {
    ResponseInputStream<?> from(long first) throws IOException;
  }

  private final Opening opening;
  private final long end;
  private long position;
  private int failures;
  private @Nullable ResponseInputStream<?> part;

  /**
   * @throws IOException when the store does not give it out now
   */
  Download(Opening opening, long from, long length) throws IOException {
    this.opening = opening;
    this.position = from;
    this.end = from + length;
    this.part = length == 0 ? null : opening.from(from);
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    while (position < end) {
      try {
        if (part == null) {
          part = opening.from(position);
        }
        int read = part.read(bytes, offset, (int) Math.min(length, end - position));
        if (read > 0) {
          position += read;
          failures = 0;
          return read;
        }
        throw new IOException("the store ended a file early");
      } catch (IOException | SdkException e) {
        abort();
        if (++failures > TRIES) {
          throw new IOException("the store breaks off " + (end - position) + " bytes early", e);
        }
        LOG.debug("a download breaks off and is taken up again: {}", e.toString());
      }
    }
    return -1;
  }

  /** The rest is not read to its end, as closing would do. */
  private void abort() {
    if (part != null) {
      part.abort();
      part = null;
    }
  }

  @Override
  public void close() throws IOException {
    if (part != null && position == end) {
      part.close();
    } else {
      abort();
    }
  }
}
