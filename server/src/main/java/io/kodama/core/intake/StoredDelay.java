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
 * {@link QueueDelay} for an entrance that nobody tells what was stored, and whose threads may wait:
 * one of them asks the store now and then, and only about drafts that are late already. As long as
 * the store answers, what it does not have yet is late, whatever the reason.
 */
public final class StoredDelay implements Congestion {

  private static final Duration ALWAYS = Duration.ofDays(10_000);

  /**
   * A store that does not answer for so long is away. Whoever asks has a message to send: were they
   * held up for longer, they would give up and repeat it.
   */
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private final QueueDelay delay;
  private final MessageStore messages;
  private final LongSupplier nanoTime;
  private final Duration storeTimeout;

  /** A draft that takes longer is looked for, so often. */
  private final Duration pace;

  private final AtomicLong askedNanos;
  private volatile boolean isAway;

  /**
   * @param partitions of the ingest log
   * @param limit how long a draft may take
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
    this.pace = limit.dividedBy(4); // short enough for nothing that was stored to seem late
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
      isAway = true; // what was accepted waits for its return
    } catch (TimeoutException e) {
      isAway = true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      question.cancel(true);
    }
  }
}
