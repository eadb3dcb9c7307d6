package io.kodama.core.intake;

import io.kodama.core.store.MessageStore;
import io.kodama.model.MessageKey;
import io.kodama.platform.db.StoreUnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * A {@link QueueDelayAdmissionControl} for an entry point that is not notified of stored messages
 * and whose threads may block. Periodically, one caller queries the store, only for drafts that are
 * already delayed. While the store responds, any draft that it lacks counts as delayed, whatever
 * the cause.
 */
public final class PollingAdmissionControl implements AdmissionControl {

  private static final Duration FOREVER = Duration.ofDays(10_000);

  /**
   * The store is considered unavailable after this time. The querying thread is sending a message,
   * and its client would time out and retry after a longer wait.
   */
  private static final Duration STORE_TIMEOUT = Duration.ofSeconds(1);

  private final QueueDelayAdmissionControl delay;
  private final MessageStore messages;
  private final LongSupplier nanoTime;
  private final Duration storeTimeout;

  /** The polling interval, and the minimum age of the drafts that are polled for. */
  private final Duration pollInterval;

  private final AtomicLong lastPollNanos;
  private volatile boolean isStoreUnavailable;

  /**
   * @param partitions the partition count of the ingest log
   * @param limit the maximum delay of a draft
   * @param nanoTime {@link System#nanoTime}
   */
  public PollingAdmissionControl(
      int partitions, Duration limit, MessageStore messages, LongSupplier nanoTime) {
    this(partitions, limit, messages, nanoTime, STORE_TIMEOUT);
  }

  PollingAdmissionControl(
      int partitions,
      Duration limit,
      MessageStore messages,
      LongSupplier nanoTime,
      Duration storeTimeout) {
    this.storeTimeout = storeTimeout;
    this.delay = new QueueDelayAdmissionControl(partitions, limit, FOREVER, nanoTime);
    this.messages = messages;
    this.nanoTime = nanoTime;
    this.pollInterval =
        limit.dividedBy(4); // short enough that a stored draft never appears delayed
    this.lastPollNanos = new AtomicLong(nanoTime.getAsLong());
  }

  @Override
  public boolean admits(MessageKey message) {
    long now = nanoTime.getAsLong();
    long lastPoll = lastPollNanos.get();
    if (now - lastPoll >= pollInterval.toNanos() && lastPollNanos.compareAndSet(lastPoll, now)) {
      pollStore();
    }
    return delay.admits(message) || isStoreUnavailable;
  }

  private void pollStore() {
    List<MessageKey> late = delay.outstanding(pollInterval);
    FutureTask<Set<MessageKey>> query = new FutureTask<>(() -> messages.findStoredKeys(late));
    Thread.ofVirtual().name("stored-delay").start(query);
    try {
      query.get(storeTimeout.toMillis(), TimeUnit.MILLISECONDS).forEach(delay::onStored);
      isStoreUnavailable = false;
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof StoreUnavailableException)) {
        throw new IllegalStateException("failed to check which messages are stored", e);
      }
      isStoreUnavailable = true; // accepted drafts stay queued until the store is back
    } catch (TimeoutException e) {
      isStoreUnavailable = true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      query.cancel(true);
    }
  }
}
