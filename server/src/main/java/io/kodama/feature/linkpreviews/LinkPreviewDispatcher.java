package io.kodama.feature.linkpreviews;

import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.runtime.PollingWorkerPool;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/**
 * Runs the queued jobs concurrently. One thread polls, so an idle server runs one query a second.
 */
final class LinkPreviewDispatcher implements AutoCloseable {
  private static final int MAX_CONCURRENT_JOBS = 16;

  private final LinkPreviewUpdater updater;
  private final Semaphore slots = new Semaphore(MAX_CONCURRENT_JOBS);
  private final BackgroundJob failures = new BackgroundJob("link previews");
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final PollingWorkerPool poller =
      new PollingWorkerPool("link preview queue", 1, this::dispatch);

  LinkPreviewDispatcher(LinkPreviewUpdater updater) {
    this.updater = updater;
  }

  void start() {
    poller.start();
  }

  private boolean dispatch() throws InterruptedException {
    slots.acquire();
    Optional<LinkPreviewStore.Job> job = Optional.empty();
    try {
      job = updater.store().claim();
    } finally {
      job.ifPresentOrElse(claimed -> threads.execute(() -> run(claimed)), slots::release);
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
