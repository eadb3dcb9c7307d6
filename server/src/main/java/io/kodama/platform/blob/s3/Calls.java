package io.kodama.platform.blob.s3;

import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.telemetry.Metrics.AskedFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Asks the store, counts how that ends, and has only some wait for it at a time: requests that find
 * all places taken are refused at once, so that a store that hangs holds up nothing but files. Any
 * thread; blocks.
 */
final class Calls {

  /** Those who wait for a short answer; a quarter of the API's requests with its usual settings. */
  private static final int WAITING = 64;

  private final Semaphore places = new Semaphore(WAITING);
  private final Metrics metrics;

  Calls(Metrics metrics) {
    this.metrics = metrics;
  }

  /** A question with a short answer. */
  <T> T ask(Supplier<T> question) throws IOException {
    if (!places.tryAcquire()) {
      metrics.asked(AskedFiles.BUSY);
      throw new IOException("too many wait for the store of files");
    }
    try {
      return send(question);
    } finally {
      places.release();
    }
  }

  /** Something that takes as long as it has bytes; the caller bounds how many there are. */
  <T> T send(Supplier<T> call) throws IOException {
    try {
      T answer = call.get();
      metrics.asked(AskedFiles.ANSWERED);
      return answer;
    } catch (S3Exception e) {
      if (e.statusCode() == 404) {
        metrics.asked(AskedFiles.ANSWERED);
        throw new Absent(e);
      }
      metrics.asked(AskedFiles.AWAY);
      throw e.statusCode() >= 400 && e.statusCode() < 500 && !e.isThrottlingException()
          ? new RefusedException(e)
          : new IOException("the store of files cannot answer", e);
    } catch (SdkException | UncheckedIOException e) {
      metrics.asked(AskedFiles.AWAY);
      throw new IOException("the store of files does not answer", e);
    }
  }

  /** The store has no such file, or no such bucket. */
  static final class Absent extends IOException {

    private static final long serialVersionUID = 1L;

    Absent(S3Exception cause) {
      super("the store has no such file", cause);
    }
  }
}
