package io.kodama.verify.workload;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.OperationType;
import io.kodama.verify.workload.MessageApiClient.Response;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Retries a user's operation until it gets a definitive response, and records the request and the
 * result. Thread-safe; blocking.
 */
final class OperationExecutor {

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
  private static final AtomicInteger OPERATION_NUMBERS = new AtomicInteger();

  /** One attempt of an operation that is safe to retry. */
  @FunctionalInterface
  interface Attempt {
    Response run() throws IOException;
  }

  private final RunContext world;
  private final SimulatedUser person;

  OperationExecutor(RunContext world, SimulatedUser person) {
    this.world = world;
    this.person = person;
  }

  /** Returns whether the operation succeeded. Also returns false if the run ends first. */
  boolean execute(long n, OperationType type, String argument, Attempt attempt) {
    int number = OPERATION_NUMBERS.getAndIncrement();
    world
        .journal()
        .write(at -> new Event.OperationRequest(at, number, person.number(), n, type, argument));
    int tries = 0;
    while (!world.isClosed()) {
      tries++;
      try {
        Response response = attempt.run();
        if (!response.isRetryable()) {
          int totalTries = tries;
          world
              .journal()
              .write(
                  at ->
                      new Event.OperationResult(
                          at, number, response.isSuccess(), totalTries, response.toString()));
          return response.isSuccess();
        }
      } catch (IOException e) {
        // the outcome is unknown; retry
      }
      LockSupport.parkNanos(RETRY_NANOS);
    }
    return false;
  }
}
