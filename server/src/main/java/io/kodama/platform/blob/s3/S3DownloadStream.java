package io.kodama.platform.blob.s3;

import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * Streams a byte range from S3. After an interruption it requests the remainder, for as long as it
 * makes progress. Blocking and not thread-safe.
 */
final class S3DownloadStream extends InputStream {

  private static final Logger LOG = LoggerFactory.getLogger(S3DownloadStream.class);

  /** Maximum number of consecutive retries without progress. */
  private static final int MAX_RETRIES = 2;

  /** Requests the range that starts at an offset. */
  @FunctionalInterface
  interface RangeOpener {
    ResponseInputStream<?> open(long first) throws IOException;
  }

  private final RangeOpener opener;
  private final long end;
  private long position;
  private int failures;
  private @Nullable ResponseInputStream<?> response;

  /**
   * @throws IOException if the store does not serve the file
   */
  S3DownloadStream(RangeOpener opener, long from, long length) throws IOException {
    this.opener = opener;
    this.position = from;
    this.end = from + length;
    this.response = length == 0 ? null : opener.open(from);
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
        if (response == null) {
          response = opener.open(position);
        }
        int read = response.read(bytes, offset, (int) Math.min(length, end - position));
        if (read > 0) {
          position += read;
          failures = 0;
          return read;
        }
        throw new IOException("the S3 download ended early");
      } catch (IOException | SdkException e) {
        abort();
        if (++failures > MAX_RETRIES) {
          throw new IOException("the S3 download ended " + (end - position) + " bytes early", e);
        }
        LOG.debug("Resuming an interrupted S3 download: {}", e.toString());
      }
    }
    return -1;
  }

  /** Discards the connection instead of reading to the end, as closing would. */
  private void abort() {
    if (response != null) {
      response.abort();
      response = null;
    }
  }

  @Override
  public void close() throws IOException {
    if (response != null && position == end) {
      response.close();
    } else {
      abort();
    }
  }
}
