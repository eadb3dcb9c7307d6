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
 * A {@link QueueDelay} for an entry point that is not notified of stored messages and whose threads
 * may block. Periodically, one caller queries the store, only for drafts that are already delayed.
 * While the store responds, any draft that it lacks counts as delayed, whatever the cause.
 */
public final class StoredDelay implements Congestion {

  private static final Duration ALWAYS = Duration.ofDays(10_000);

  /**
   * The store is considered unavailable after this time. The querying thread is sending a message,
   * and its client would time out and retry after a longer wait.
   */
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private final QueueDelay delay;
  private final MessageStore messages;
  private final LongSupplier nanoTime;
  private final Duration storeTimeout;

  /** The polling interval, and the minimum age of the drafts that are polled for. */
  private final Duration pace;

  private final AtomicLong askedNanos;
  private volatile boolean isAway;

  /**
   * @param partitions the partition count of the ingest log
   * @param limit the maximum delay of a draft
   * @param nanoTime {@link System#nanoTime}
   */
  public StoredDelay(int partitions, Duration limit, MessageStore messages, LongSupplier nanoTime) {
    this(partitions, limit, messages, nanoTime, PATIENCE);
  }

  StoredDelay(
      int partitions,
      Duration limit,
      MessageStore messages,
      LongSupplier nanoTime,
      Duration storeTimeout) {
    this.storeTimeout = storeTimeout;
    this.delay = new QueueDelay(partitions, limit, ALWAYS, nanoTime);
    this.messages = messages;
    this.nanoTime = nanoTime;
    this.pace = limit.dividedBy(4); // short enough that a stored draft never appears delayed
    this.askedNanos = new AtomicLong(nanoTime.getAsLong());
  }

  @Override
  public boolean admits(MessageKey message) {
    long now = nanoTime.getAsLong();
    long asked = askedNanos.get();
    if (now - asked >= pace.toNanos() && askedNanos.compareAndSet(asked, now)) {
      ask();
    }
    return delay.admits(message) || isAway;
  }

  private void ask() {
    List<MessageKey> late = delay.out(pace);
    FutureTask<Set<MessageKey>> question = new FutureTask<>(() -> messages.stored(late));
    Thread.ofVirtual().name("stored-delay").start(question);
    try {
      question.get(storeTimeout.toMillis(), TimeUnit.MILLISECONDS).forEach(delay::arrived);
      isAway = false;
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof StoreUnavailableException)) {
        throw new IllegalStateException("nobody can say which messages are stored", e);
      }
      isAway = true; // accepted drafts stay queued until the store is back
    } catch (TimeoutException e) {
      isAway = true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      question.cancel(true);
    }
  }
}
