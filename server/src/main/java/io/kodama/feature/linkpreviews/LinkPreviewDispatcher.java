package io.kodama.feature.linkpreviews;

import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.runtime.PollingWorkerPool;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Runs the queued jobs concurrently. One thread polls the queue, every second while previews are
 * on.
 */
final class LinkPreviewDispatcher implements AutoCloseable {
  private static final int MAX_CONCURRENT_JOBS = 16;

  private final LinkPreviewUpdater updater;
  private final Duration intervalWhileOff;
  private final Semaphore settingChanges = new Semaphore(0);
  private final Semaphore slots = new Semaphore(MAX_CONCURRENT_JOBS);
  private final BackgroundJob failures = new BackgroundJob("link previews");
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final PollingWorkerPool poller =
      new PollingWorkerPool("link preview queue", 1, this::dispatch);

  /**
   * @param intervalWhileOff the polling interval while previews are off. Another process can turn
   *     them on, and edits still queue the removal of outdated previews.
   */
  LinkPreviewDispatcher(LinkPreviewUpdater updater, Duration intervalWhileOff) {
    this.updater = updater;
    this.intervalWhileOff = intervalWhileOff;
  }

  void start() {
    poller.start();
  }

  /** Ends the long polling interval early. */
  void onSettingsChanged() {
    settingChanges.release();
  }

  private boolean dispatch() throws InterruptedException {
    slots.acquire();
    Optional<LinkPreviewStore.Job> job = Optional.empty();
    try {
      job = updater.store().claim();
    } finally {
      job.ifPresentOrElse(claimed -> threads.execute(() -> run(claimed)), slots::release);
    }
    if (job.isEmpty() && !updater.stores().settings().linkPreviewsEnabled()) {
      return settingChanges.tryAcquire(intervalWhileOff.toMillis(), TimeUnit.MILLISECONDS);
    }
    return job.isPresent();
  }

  private void run(LinkPreviewStore.Job job) {
    try {
      updater.process(job);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      if (!threads.isShutdown()) {
        failures.failed(e);
      }
    } finally {
      slots.release();
    }
  }

  @Override
  public void close() {
    poller.close();
    threads.shutdownNow();
    updater.loader().close();
  }
}
