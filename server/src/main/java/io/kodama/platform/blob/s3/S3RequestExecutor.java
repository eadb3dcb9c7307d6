package io.kodama.platform.blob.s3;

import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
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
final class S3RequestExecutor {

  /** The outcome of a call to the blob store. */
  private enum BlobStoreOutcome {
    ANSWERED,
    /** The call timed out or was rejected. */
    AWAY,
    /** The call was not made because too many were already waiting. */
    BUSY
  }

  /**
   * Registered by {@link S3BlobStore}, so a server that uses S3 only for backups counts nothing.
   */
  static final Meter.Counters CALLS =
      new Meter.Counters(
          "kodama.files.calls",
          "Requests to S3 file storage, by outcome",
          "outcome",
          BlobStoreOutcome.class);

  /** Maximum number of concurrent short requests: a quarter of the API's default request limit. */
  private static final int MAX_CONCURRENT_REQUESTS = 64;

  private final Semaphore permits = new Semaphore(MAX_CONCURRENT_REQUESTS);
  private final Metrics metrics;

  S3RequestExecutor(Metrics metrics) {
    this.metrics = metrics;
  }

  /** Executes a short request within the concurrency limit. */
  <T> T execute(Supplier<T> request) throws IOException {
    if (!permits.tryAcquire()) {
      metrics.increment(BlobStoreOutcome.BUSY);
      throw new IOException("too many S3 requests are pending");
    }
    try {
      return executeUnlimited(request);
    } finally {
      permits.release();
    }
  }

  /** Executes a transfer whose duration depends on its size. The caller limits concurrency. */
  <T> T executeUnlimited(Supplier<T> call) throws IOException {
    try {
      T response = call.get();
      metrics.increment(BlobStoreOutcome.ANSWERED);
      return response;
    } catch (S3Exception e) {
      if (e.statusCode() == 404) {
        metrics.increment(BlobStoreOutcome.ANSWERED);
        throw new NotFoundException(e);
      }
      metrics.increment(BlobStoreOutcome.AWAY);
      throw e.statusCode() >= 400 && e.statusCode() < 500 && !e.isThrottlingException()
          ? new S3RejectedException(e)
          : new IOException("the S3 request failed", e);
    } catch (SdkException | UncheckedIOException e) {
      metrics.increment(BlobStoreOutcome.AWAY);
      throw new IOException("S3 is not responding", e);
    }
  }

  /** Thrown if the object or the bucket does not exist. */
  static final class NotFoundException extends IOException {

    private static final long serialVersionUID = 1L;

    NotFoundException(S3Exception cause) {
      super("no such object in S3", cause);
    }
  }
}
