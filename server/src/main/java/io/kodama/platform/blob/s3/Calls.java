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
 * Executes S3 requests, records their outcome and limits their concurrency. Requests beyond the
 * limit are rejected immediately, so a hanging store delays only file operations. Thread-safe and
 * blocking.
 */
final class Calls {

  /** Maximum number of concurrent short requests: a quarter of the API's default request limit. */
  private static final int WAITING = 64;

  private final Semaphore places = new Semaphore(WAITING);
  private final Metrics metrics;

  Calls(Metrics metrics) {
    this.metrics = metrics;
  }

  /** Executes a short request within the concurrency limit. */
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

  /** Executes a transfer whose duration depends on its size. The caller limits concurrency. */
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

  /** Thrown if the object or the bucket does not exist. */
  static final class Absent extends IOException {

    private static final long serialVersionUID = 1L;

    Absent(S3Exception cause) {
      super("the store has no such file", cause);
    }
  }
}
