package io.kodama.verify.drill;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Makes Ctrl-C interrupt the thread that created this object, and delays the exit of the process
 * until that thread has cleaned up and closed it.
 */
final class Interruption implements AutoCloseable {

  private static final long MOST_SECONDS = 120;

  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread hook;
  private volatile boolean happened;

  Interruption() {
    Thread interrupted = Thread.currentThread();
    hook =
        new Thread(
            () -> {
              happened = true;
              interrupted.interrupt();
              awaitClosed();
            },
            "interruption");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  private void awaitClosed() {
    try {
      if (!closed.await(MOST_SECONDS, TimeUnit.SECONDS)) {
        System.err.println("It takes too long to stop everything; something may still run.");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closed.countDown();
    if (!happened) {
      Runtime.getRuntime().removeShutdownHook(hook);
    }
  }
}
