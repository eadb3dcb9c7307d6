package io.kodama.core.delivery;

import io.kodama.model.Message;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Writes down what it hears, and does with it what the test wants. Watches over the threads. */
public final class RecordingReceiver implements DeliveryInbox.Receiver {

  /** Messages with the time of their commit. */
  public record Heard(List<Message> messages, Instant committedAt) {}

  /** Everything but losses, in the order of calls. */
  public final List<Object> heard = new CopyOnWriteArrayList<>();

  public final AtomicInteger losses = new AtomicInteger();

  /** How many calls found another under way. */
  public final AtomicInteger overlaps = new AtomicInteger();

  /** What {@link #onChange} answers. */
  public volatile CompletionStage<Void> applied = CompletableFuture.completedFuture(null);

  /** What is done when a loss is told. */
  public volatile Runnable onLoss = () -> {};

  /** What the next call throws. */
  public volatile @Nullable RuntimeException failure;

  /** The thread that made the latest call. */
  public volatile @Nullable Thread caller;

  private volatile CountDownLatch gate = new CountDownLatch(0);
  private final AtomicInteger calls = new AtomicInteger();

  /** From the next call on the receiver stands still. */
  public void stall() {
    gate = new CountDownLatch(1);
  }

  public void goOn() {
    gate.countDown();
  }

  /** All messages heard, in order. */
  public List<Message> messages() {
    return heard.stream()
        .filter(Heard.class::isInstance)
        .flatMap(call -> ((Heard) call).messages().stream())
        .toList();
  }

  @Override
  public void onMessages(List<Message> messages, Instant committedAt) {
    hear(new Heard(List.copyOf(messages), committedAt));
  }

  @Override
  public void onSignal(RoomSignal signal) {
    hear(signal);
  }

  @Override
  public CompletionStage<Void> onChange(RoomChange change) {
    CompletionStage<Void> result = applied;
    hear(change);
    return result;
  }

  @Override
  public void onStateChange(StateChange change) {
    hear(change);
  }

  @Override
  public void onDirective(Directive directive) {
    hear(directive);
  }

  @Override
  public void onPossibleLoss() {
    enter();
    onLoss.run();
    losses.incrementAndGet();
    calls.decrementAndGet();
  }

  private void hear(Object call) {
    enter();
    try {
      gate.await();
      heard.add(call);
      RuntimeException thrown = failure;
      if (thrown != null) {
        failure = null;
        throw thrown;
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    } finally {
      calls.decrementAndGet();
    }
  }

  private void enter() {
    caller = Thread.currentThread();
    if (calls.incrementAndGet() > 1) {
      overlaps.incrementAndGet();
    }
  }
}
