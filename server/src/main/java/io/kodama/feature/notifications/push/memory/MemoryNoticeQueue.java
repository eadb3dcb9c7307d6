package io.kodama.feature.notifications.push.memory;

import io.kodama.feature.notifications.push.NoticeQueue;
import io.kodama.feature.notifications.store.NoticeStore.Due;
import io.kodama.model.PushKind;
import io.kodama.platform.runtime.BackgroundJob;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** A bounded in-memory queue per kind, consumed by a few virtual threads. Thread-safe. */
public final class MemoryNoticeQueue implements NoticeQueue {

  /** The queue capacity in batches. More would only go stale. */
  private static final int WAITING = 2 * BATCHES_AT_ONCE;

  private static final Duration GRACE = Duration.ofSeconds(12);

  private final BackgroundJob job = new BackgroundJob("push-sender");
  private final Map<PushKind, BlockingQueue<List<Due>>> queues = new EnumMap<>(PushKind.class);
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("push-", 0).factory());
  private volatile boolean closed;

  public MemoryNoticeQueue() {
    for (PushKind kind : PushKind.values()) {
      queues.put(kind, new ArrayBlockingQueue<>(WAITING));
    }
  }

  private BlockingQueue<List<Due>> queue(PushKind kind) {
    return java.util.Objects.requireNonNull(queues.get(kind));
  }

  @Override
  public boolean put(PushKind kind, List<Due> notices) {
    return !closed && queue(kind).offer(notices);
  }

  @Override
  public void open(PushKind kind, Handler handler) {
    for (int i = 0; i < BATCHES_AT_ONCE; i++) {
      threads.execute(() -> take(queue(kind), handler));
    }
  }

  private void take(BlockingQueue<List<Due>> queue, Handler handler) {
    try {
      while (!closed) {
        List<Due> batch = queue.poll(200, TimeUnit.MILLISECONDS);
        if (batch != null) {
          send(batch, handler);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void send(List<Due> batch, Handler handler) throws InterruptedException {
    try {
      handler.send(batch);
    } catch (RuntimeException | Error e) {
      job.failed(e); // the notifications become due again
    }
  }

  @Override
  public void close() {
    closed = true;
    threads.shutdown();
    try {
      if (!threads.awaitTermination(GRACE.toMillis(), TimeUnit.MILLISECONDS)) {
        threads.shutdownNow();
      }
    } catch (InterruptedException e) {
      threads.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }
}
