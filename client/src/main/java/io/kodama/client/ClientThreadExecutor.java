package io.kodama.client;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;

/**
 * Passes tasks from background threads to the client thread, which makes all listener calls. That
 * thread blocks on the socket, so a ping is sent and the pong wakes it.
 */
final class ClientThreadExecutor {

  private record Task(Runnable work, CountDownLatch done) {}

  private final ConcurrentLinkedQueue<Task> tasks = new ConcurrentLinkedQueue<>();
  private final Runnable ping;

  ClientThreadExecutor(Runnable ping) {
    this.ping = ping;
  }

  /**
   * Runs a task on the client thread and waits for it, so each caller has at most one task queued.
   */
  void executeAndWait(Runnable work) throws InterruptedException {
    Task task = new Task(work, new CountDownLatch(1));
    tasks.add(task);
    ping.run();
    task.done.await();
  }

  /** Runs all queued tasks. Called on the client thread. */
  void runPending() {
    for (Task task = tasks.poll(); task != null; task = tasks.poll()) {
      try {
        task.work.run();
      } finally {
        task.done.countDown();
      }
    }
  }
}
