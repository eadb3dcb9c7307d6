package io.kodama.feature.notifications.push.memory;

import io.kodama.feature.notifications.push.NotificationQueue;
import io.kodama.feature.notifications.store.PendingNotificationStore.Lease;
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
public final class MemoryNotificationQueue implements NotificationQueue {

  /** The queue capacity in batches. More would only go stale. */
  private static final int CAPACITY = 2 * MAX_CONCURRENT_BATCHES;

  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(12);

  private final BackgroundJob job = new BackgroundJob("push-sender");
  private final Map<PushKind, BlockingQueue<List<Lease>>> queues = new EnumMap<>(PushKind.class);
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("push-", 0).factory());
  private volatile boolean closed;

  public MemoryNotificationQueue() {
    for (PushKind kind : PushKind.values()) {
      queues.put(kind, new ArrayBlockingQueue<>(CAPACITY));
    }
  }

  private BlockingQueue<List<Lease>> queue(PushKind kind) {
    return java.util.Objects.requireNonNull(queues.get(kind));
  }

  @Override
  public boolean offer(PushKind kind, List<Lease> notifications) {
    return !closed && queue(kind).offer(notifications);
  }

  @Override
  public void open(PushKind kind, Handler handler) {
    for (int i = 0; i < MAX_CONCURRENT_BATCHES; i++) {
      threads.execute(() -> consume(queue(kind), handler));
    }
  }

  private void consume(BlockingQueue<List<Lease>> queue, Handler handler) {
    try {
      while (!closed) {
        List<Lease> batch = queue.poll(200, TimeUnit.MILLISECONDS);
        if (batch != null) {
          send(batch, handler);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void send(List<Lease> batch, Handler handler) throws InterruptedException {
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
      if (!threads.awaitTermination(SHUTDOWN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        threads.shutdownNow();
      }
    } catch (InterruptedException e) {
      threads.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }
}
