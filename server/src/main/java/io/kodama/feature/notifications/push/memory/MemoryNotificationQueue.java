package io.kodama.feature.notifications.push.memory;

import io.kodama.feature.notifications.push.NotificationQueue;
import io.kodama.feature.notifications.store.PendingNotificationStore.Lease;
import io.kodama.model.PushKind;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.runtime.ChangeSignal;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;

/** A bounded in-memory queue per kind, consumed by a few instances of one job. Thread-safe. */
public final class MemoryNotificationQueue implements NotificationQueue {

  /** The queue capacity in batches. More would only go stale. */
  private static final int CAPACITY = 2 * MAX_CONCURRENT_BATCHES;

  private final Map<PushKind, BlockingQueue<List<Lease>>> queues = new ConcurrentHashMap<>();
  private final ChangeSignal offers = new ChangeSignal();
  private final JobRunner jobs;

  public MemoryNotificationQueue(JobRunner jobs) {
    this.jobs = jobs;
  }

  private BlockingQueue<List<Lease>> queue(PushKind kind) {
    return queues.computeIfAbsent(kind, _ -> new ArrayBlockingQueue<>(CAPACITY));
  }

  @Override
  public boolean offer(PushKind kind, List<Lease> notifications) {
    boolean accepted = queue(kind).offer(notifications);
    offers.signal();
    return accepted;
  }

  @Override
  public void open(PushKind kind, Handler handler) {
    for (int i = 0; i < MAX_CONCURRENT_BATCHES; i++) {
      jobs.poll(SENDER, offers, () -> sendNext(kind, handler));
    }
  }

  private boolean sendNext(PushKind kind, Handler handler) throws InterruptedException {
    List<Lease> batch = queue(kind).poll();
    if (batch != null) {
      handler.send(batch);
    }
    return batch != null;
  }

  @Override
  public void close() {}
}
