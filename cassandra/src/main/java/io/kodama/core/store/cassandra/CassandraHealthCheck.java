package io.kodama.core.store.cassandra;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Checks every second, on a virtual thread, whether enough nodes respond. Reading the status never
 * blocks.
 */
final class CassandraHealthCheck implements AutoCloseable {

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  /** How long a successful check stays valid. Longer than one attempt plus the check interval. */
  private static final Duration MAX_AGE = Duration.ofSeconds(5);

  private final Thread thread;
  private volatile long lastSuccessNanos = System.nanoTime();
  private volatile boolean closed;

  CassandraHealthCheck(Supplier<CompletionStage<?>> probe) {
    thread =
        Thread.ofVirtual()
            .name("cassandra-pulse")
            .start(
                () -> {
                  while (!closed) {
                    probe.get().thenAccept(_ -> lastSuccessNanos = System.nanoTime());
                    LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
                  }
                });
  }

  boolean isHealthy() {
    return !closed && System.nanoTime() - lastSuccessNanos < MAX_AGE.toNanos();
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
  }
}
