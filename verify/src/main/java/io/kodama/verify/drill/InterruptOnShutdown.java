package io.kodama.verify.drill;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Makes Ctrl-C interrupt the thread that created this object, and delays the exit of the process
 * until that thread has cleaned up and closed it.
 */
final class InterruptOnShutdown implements AutoCloseable {

  private static final long TIMEOUT_SECONDS = 120;

  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread hook;
  private volatile boolean shuttingDown;

  InterruptOnShutdown() {
    Thread interrupted = Thread.currentThread();
    hook =
        new Thread(
            () -> {
              shuttingDown = true;
              interrupted.interrupt();
              awaitClosed();
            },
            "interruption");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  private void awaitClosed() {
    try {
      if (!closed.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        System.err.println("Shutdown timed out. Some processes may still be running.");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closed.countDown();
    if (!shuttingDown) {
      Runtime.getRuntime().removeShutdownHook(hook);
    }
  }
}
