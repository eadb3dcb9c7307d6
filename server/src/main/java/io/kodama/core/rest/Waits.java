package io.kodama.core.rest;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits on a virtual thread for an asynchronous result, with a timeout. */
public final class Waits {

  private static final Logger LOG = LoggerFactory.getLogger(Waits.class);

  private Waits() {}

  /** Returns the result, or empty if it is null, failed or timed out. */
  public static <T> Optional<T> result(CompletionStage<T> stage, Duration bound, String what) {
    try {
      return Optional.ofNullable(
          stage.toCompletableFuture().get(bound.toNanos(), TimeUnit.NANOSECONDS));
    } catch (ExecutionException e) {
      LOG.atWarn().setCause(e.getCause()).log("{} failed", what);
      return Optional.empty();
    } catch (TimeoutException e) {
      LOG.atWarn().log("{} did not end within {}", what, bound);
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Problem.busy("the server is stopping", Duration.ofSeconds(1));
    }
  }
}
