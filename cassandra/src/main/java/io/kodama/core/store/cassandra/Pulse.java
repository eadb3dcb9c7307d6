package io.kodama.core.store.cassandra;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Checks every second, on a virtual thread, whether enough nodes respond. Reading the status never
 * blocks.
 */
final class Pulse implements AutoCloseable {

  private static final Duration PERIOD = Duration.ofSeconds(1);

  /** How long a successful check stays valid. Longer than one attempt plus the check interval. */
  private static final Duration STALE = Duration.ofSeconds(5);

  private final Thread thread;
  private volatile long answeredAt = System.nanoTime();
  private volatile boolean closed;

  Pulse(Supplier<CompletionStage<?>> question) {
    thread =
        Thread.ofVirtual()
            .name("cassandra-pulse")
            .start(
                () -> {
                  while (!closed) {
                    question.get().thenAccept(_ -> answeredAt = System.nanoTime());
                    LockSupport.parkNanos(PERIOD.toNanos());
                  }
                });
  }

  boolean beats() {
    return !closed && System.nanoTime() - answeredAt < STALE.toNanos();
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
  }
}
