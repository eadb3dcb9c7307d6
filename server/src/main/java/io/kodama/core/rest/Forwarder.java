package io.kodama.core.rest;

import io.kodama.core.rest.Answer.FilePart;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams files from a remote blob store to clients. The number of concurrent downloads is bounded,
 * and each uses one thread and a few buffers. Blocking; call on a virtual thread.
 */
final class Forwarder {

  private static final Logger LOG = LoggerFactory.getLogger(Forwarder.class);
  private static final int BUFFER_BYTES = 64 * 1024;
  private static final Duration RETRY = Duration.ofSeconds(5);

  /** Maximum number of concurrent downloads. */
  private static final int LEAVING = 200;

  private final Semaphore places = new Semaphore(LEAVING);

  /**
   * Sends a file as fast as the client reads it.
   *
   * @param begin starts the response; called once the first bytes have been read
   * @throws Problem if it fails before anything was sent
   * @throws IOException if it fails during the transfer
   */
  void forward(FilePart part, Supplier<ResponseStream> begin) throws IOException {
    if (!places.tryAcquire()) {
      throw Problem.busy("too many files are being read", RETRY);
    }
    try (InputStream in = open(part)) {
      byte[] buffer = new byte[BUFFER_BYTES];
      long left = part.length();
      int read = first(in, buffer, left);
      try (ResponseStream out = begin.get()) {
        while (true) {
          out.write(buffer, 0, read);
          left -= read;
          if (left == 0) {
            return;
          }
          read = in.read(buffer, 0, (int) Math.min(left, buffer.length));
          if (read < 0) {
            throw new IOException("a file ended " + left + " bytes early");
          }
        }
      }
    } finally {
      places.release();
    }
  }

  private static InputStream open(FilePart part) {
    try {
      return part.file().read(part.from(), part.length());
    } catch (IOException e) {
      throw away(e);
    }
  }

  private static int first(InputStream in, byte[] buffer, long length) {
    int wanted = (int) Math.min(length, buffer.length);
    try {
      if (in.readNBytes(buffer, 0, wanted) < wanted) {
        throw new IOException("a file ended early");
      }
      return wanted;
    } catch (IOException e) {
      throw away(e);
    }
  }

  private static Problem away(IOException cause) {
    LOG.atWarn().setCause(cause).log("a file cannot be read");
    return Problem.filesUnavailable();
  }
}
