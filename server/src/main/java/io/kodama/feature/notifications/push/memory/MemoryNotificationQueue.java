package io.kodama.feature.notifications.push.memory;

import io.kodama.feature.notifications.push.NotificationQueue;
import io.kodama.feature.notifications.store.PendingNotificationStore.Lease;
import io.kodama.model.PushKind;
import io.kodama.platform.jobs.JobRunner;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** A bounded in-memory queue per kind, consumed by a few instances of one job. Thread-safe. */
public final class MemoryNotificationQueue implements NotificationQueue {

  /** The queue capacity in batches. More would only go stale. */
  private static final int CAPACITY = 2 * MAX_CONCURRENT_BATCHES;

  private final Map<PushKind, Predicate<List<Lease>>> queues = new ConcurrentHashMap<>();

  private final JobRunner jobs;

  public MemoryNotificationQueue(JobRunner jobs) {
    this.jobs = jobs;
  }

  @Override
  public boolean offer(PushKind kind, List<Lease> notifications) {
    return queues.getOrDefault(kind, _ -> false).test(notifications);
  }

  @Override
  public void open(PushKind kind, Handler handler) {
    Predicate<JobRunner.Task> senders = jobs.pool(SENDER, MAX_CONCURRENT_BATCHES, CAPACITY);
    queues.put(kind, batch -> senders.test(() -> handler.send(batch)));
  }

  @Override
  public void close() {}
}
