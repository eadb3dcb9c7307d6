package io.kodama.core.rest;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits on a request thread for an asynchronous result, with a timeout. */
public final class TimedWaits {

  private static final Logger LOG = LoggerFactory.getLogger(TimedWaits.class);

  private TimedWaits() {}

  /** Returns the result, or empty if it is null, failed or timed out. */
  public static <T> Optional<T> await(
      CompletionStage<T> stage, Duration timeout, String operation) {
    try {
      return Optional.ofNullable(
          stage.toCompletableFuture().get(timeout.toNanos(), TimeUnit.NANOSECONDS));
    } catch (ExecutionException e) {
      LOG.atWarn().setCause(e.getCause()).log("{} failed", operation);
      return Optional.empty();
    } catch (TimeoutException e) {
      LOG.atWarn().log("{} timed out after {}", operation, timeout);
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw ApiException.busy(
          "The server is shutting down. Try again later.", Duration.ofSeconds(1));
    }
  }
}
