package io.kodama.feature.notifications.push;

import io.kodama.feature.notifications.store.PendingNotificationStore.Lease;
import io.kodama.model.PushKind;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.jobs.Job;
import java.time.Duration;
import java.util.List;

/**
 * Passes due notifications from the dispatcher to a sender in any process. There is one queue per
 * kind, so a slow service delays only its own notifications. The notifications themselves are in
 * the store. One that is lost here, or outlasts its lease, becomes due again, as may one that was
 * sent but could not be recorded. Thread-safe; blocks.
 */
public interface NotificationQueue extends AutoCloseable {

  Job SENDER = Job.of("push-sender", Duration.ZERO).skipping(TextKey.SKIPPED_NOTIFICATION);

  /** The maximum number of notifications that are queued and sent together. */
  int BATCH_SIZE = 100;

  /** The number of batches per kind that one process sends concurrently. */
  int MAX_CONCURRENT_BATCHES = 8;

  /** Enqueues a batch. Returns false if the queue is full or unavailable. */
  boolean offer(PushKind kind, List<Lease> notifications) throws InterruptedException;

  /** Starts consuming, on virtual threads. Called once per kind. */
  void open(PushKind kind, Handler handler);

  /** Sends a batch. Exceptions are logged, and the batch's notifications become due again. */
  interface Handler {
    void send(List<Lease> notifications) throws InterruptedException;
  }

  /** Close the job runner first, which waits for the batches in flight. */
  @Override
  void close();
}
