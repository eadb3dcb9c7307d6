package io.kodama.platform.db;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Checks the database every second on a dedicated virtual thread, so that callers never block. */
public final class ReadinessProbe implements AutoCloseable {

  private static final Duration PERIOD = Duration.ofSeconds(1);

  /**
   * How long a successful check is valid. A probe that hangs must not leave the database reported
   * as ready.
   */
  private static final Duration STALE = Duration.ofSeconds(4);

  private final Thread thread;
  private volatile long answeredAt = System.nanoTime() - STALE.toNanos();
  private volatile boolean closed;

  public ReadinessProbe(BooleanSupplier answers) {
    thread =
        Thread.ofVirtual()
            .name("database-probe")
            .start(
                () -> {
                  while (!closed) {
                    if (answers.getAsBoolean()) {
                      answeredAt = System.nanoTime();
                    }
                    LockSupport.parkNanos(PERIOD.toNanos());
                  }
                });
  }

  public boolean isReady() {
    return !closed && System.nanoTime() - answeredAt < STALE.toNanos();
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
  }
}
