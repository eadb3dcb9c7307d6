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

/** A receiver that records its calls, can stall or fail on demand, and detects concurrent calls. */
public final class RecordingReceiver implements DeliveryInbox.Receiver {

  /** A batch of messages and its commit time. */
  public record MessageBatch(List<Message> messages, Instant committedAt) {}

  /** Everything received except losses, in call order. */
  public final List<Object> received = new CopyOnWriteArrayList<>();

  public final AtomicInteger losses = new AtomicInteger();

  /** The number of calls that overlapped with another call. */
  public final AtomicInteger overlaps = new AtomicInteger();

  /** The result of {@link #onChange}. */
  public volatile CompletionStage<Void> applied = CompletableFuture.completedFuture(null);

  /** Runs when a loss is reported. */
  public volatile Runnable onLoss = () -> {};

  /** The exception that the next call throws. */
  public volatile @Nullable RuntimeException failure;

  /** The thread that made the latest call. */
  public volatile @Nullable Thread caller;

  private volatile CountDownLatch gate = new CountDownLatch(0);
  private final AtomicInteger calls = new AtomicInteger();

  /** Blocks the receiver, starting with the next call. */
  public void stall() {
    gate = new CountDownLatch(1);
  }

  public void resume() {
    gate.countDown();
  }

  /** Returns all received messages in order. */
  public List<Message> messages() {
    return received.stream()
        .filter(MessageBatch.class::isInstance)
        .flatMap(call -> ((MessageBatch) call).messages().stream())
        .toList();
  }

  @Override
  public void onMessages(List<Message> messages, Instant committedAt) {
    recordCall(new MessageBatch(List.copyOf(messages), committedAt));
  }

  @Override
  public void onSignal(RoomSignal signal) {
    recordCall(signal);
  }

  @Override
  public CompletionStage<Void> onChange(RoomChange change) {
    CompletionStage<Void> result = applied;
    recordCall(change);
    return result;
  }

  @Override
  public void onStateChange(StateChange change) {
    recordCall(change);
  }

  @Override
  public void onDirective(ConnectionDirective directive) {
    recordCall(directive);
  }

  @Override
  public void onPossibleLoss() {
    enter();
    onLoss.run();
    losses.incrementAndGet();
    calls.decrementAndGet();
  }

  private void recordCall(Object call) {
    enter();
    try {
      gate.await();
      received.add(call);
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
