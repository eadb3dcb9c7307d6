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
 * Files that lie elsewhere, on their way through this server: a bounded number at a time, each with
 * a thread and a few buffers. For virtual threads, which it blocks.
 */
final class Forwarder {

  private static final Logger LOG = LoggerFactory.getLogger(Forwarder.class);
  private static final int BUFFER_BYTES = 64 * 1024;
  private static final Duration RETRY = Duration.ofSeconds(5);

  /** Files under way at the same time. */
  private static final int LEAVING = 200;

  private final Semaphore places = new Semaphore(LEAVING);

  /**
   * Sends a file as fast as its reader takes it.
   *
   * @param begin sends what comes before the bytes; asked when the first of them are there
   * @throws Problem when nothing was sent yet
   * @throws IOException when it broke off under way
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
