package io.kodama.core.delivery.memory;

import io.kodama.core.delivery.ConnectionDirective;
import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.DeliveryInbox;
import io.kodama.core.delivery.HintQueue;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Both sides of delivery for the single gateway of one process. Hints are queued in a {@link
 * HintQueue}. Hints published before the gateway opens it are discarded, because no client can miss
 * them. The gateway receives the hints of all rooms, whether subscribed or not.
 */
public final class MemoryDelivery implements Delivery, DeliveryInbox {

  private static final long MAX_BYTES = 32L << 20;

  /** The approximate size of a hint, excluding its text. */
  private static final long HINT_OVERHEAD_BYTES = 200;

  /** Delivering messages up to this size is cheaper than waking the queue's thread. */
  private static final long MAX_INLINE_BYTES = 32 << 10;

  private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(2);

  private final String gatewayId;
  private final LongSupplier nanoTime;
  private final BiConsumer<CompletableFuture<Void>, Duration> completeAfter;
  private volatile @Nullable HintQueue hintQueue;
  private volatile boolean closed;

  public MemoryDelivery(String gatewayId) {
    this(
        gatewayId,
        System::nanoTime,
        (future, delay) -> future.completeOnTimeout(null, delay.toMillis(), TimeUnit.MILLISECONDS));
  }

  /**
   * @param completeAfter completes a future after a delay, unless it is already complete
   */
  MemoryDelivery(
      String gatewayId,
      LongSupplier nanoTime,
      BiConsumer<CompletableFuture<Void>, Duration> completeAfter) {
    this.gatewayId = gatewayId;
    this.nanoTime = nanoTime;
    this.completeAfter = completeAfter;
  }

  private record ReceiverCall(Consumer<Receiver> action, CompletableFuture<Void> done)
      implements HintQueue.Hint {

    @Override
    public void deliver(Receiver receiver) {
      try {
        action.accept(receiver);
        done.complete(null);
      } catch (RuntimeException e) {
        done.completeExceptionally(e);
        throw e;
      }
    }

    @Override
    public void onDropped() {
      done.completeExceptionally(new IllegalStateException("delivery is closed"));
    }
  }

  /**
   * Completes when the hint is queued. If the queue is over half full, completes only on delivery,
   * which applies backpressure to writers.
   */
  @Override
  public CompletionStage<Void> publishMessages(List<Message> messages, Instant committedAt) {
    if (messages.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    List<Message> copy = List.copyOf(messages);
    long bytes = copy.stream().mapToLong(MemoryDelivery::estimateBytes).sum();
    Consumer<Receiver> action = receiver -> receiver.onMessages(copy, committedAt);
    if (bytes <= MAX_INLINE_BYTES && deliverIfIdle(action)) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Void> done = enqueue(bytes, action);
    HintQueue queue = hintQueue;
    return queue == null || queue.isOverHalfFull() || done.isCompletedExceptionally()
        ? done
        : CompletableFuture.completedFuture(null);
  }

  private static long estimateBytes(Message message) {
    return HINT_OVERHEAD_BYTES + 2L * (message.content().length() + message.extras().jsonLength());
  }

  @Override
  public CompletionStage<Void> publishSignal(RoomSignal signal) {
    long bytes = signal instanceof RoomSignal.Ephemeral message ? 2L * message.frame().length() : 0;
    return enqueue(HINT_OVERHEAD_BYTES + bytes, receiver -> receiver.onSignal(signal));
  }

  @Override
  public void publishActivity(List<RoomSignal> signals) {
    if (!deliverIfIdle(receiver -> signals.forEach(receiver::onSignal))) {
      Delivery.super.publishActivity(signals);
    }
  }

  @Override
  public CompletionStage<Void> publishChange(RoomChange change) {
    HintQueue queue = hintQueue;
    if (queue == null && !closed) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Void> applied = new CompletableFuture<>();
    enqueue(
            HINT_OVERHEAD_BYTES,
            receiver ->
                receiver
                    .onChange(change)
                    .whenComplete(
                        (done, failure) -> {
                          if (failure != null && queue != null) {
                            queue.recordLoss();
                          }
                          applied.complete(null);
                        }))
        .exceptionally(
            failure -> {
              applied.completeExceptionally(failure);
              return null;
            });
    completeAfter.accept(applied, CHANGE_TIMEOUT);
    return applied;
  }

  @Override
  public CompletionStage<Void> publishStateChange(StateChange change) {
    return enqueue(HINT_OVERHEAD_BYTES, receiver -> receiver.onStateChange(change));
  }

  @Override
  public CompletionStage<Void> sendDirective(String toGatewayId, ConnectionDirective directive) {
    return toGatewayId.equals(gatewayId)
        ? enqueue(HINT_OVERHEAD_BYTES, receiver -> receiver.onDirective(directive))
        : CompletableFuture.completedFuture(null);
  }

  private boolean deliverIfIdle(Consumer<Receiver> action) {
    HintQueue queue = hintQueue;
    return queue != null && queue.deliverIfIdle(action::accept);
  }

  private CompletableFuture<Void> enqueue(long bytes, Consumer<Receiver> action) {
    HintQueue queue = hintQueue;
    if (closed) {
      return CompletableFuture.failedFuture(new IllegalStateException("delivery is closed"));
    }
    if (queue == null) {
      return CompletableFuture.completedFuture(null);
    }
    ReceiverCall call = new ReceiverCall(action, new CompletableFuture<>());
    if (!queue.offer(call, bytes)) {
      call.done()
          .completeExceptionally(
              new IllegalStateException(
                  closed ? "delivery is closed" : "the delivery queue is full"));
    }
    return call.done();
  }

  @Override
  public String gatewayId() {
    return gatewayId;
  }

  @Override
  public synchronized CompletionStage<Void> open(Receiver receiver) {
    if (closed || hintQueue != null) {
      return CompletableFuture.failedFuture(
          new IllegalStateException(closed ? "delivery is closed" : "delivery is already open"));
    }
    hintQueue = HintQueue.start(receiver, MAX_BYTES, nanoTime);
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public CompletionStage<Void> subscribe(Collection<RoomId> rooms) {
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public void unsubscribe(Collection<RoomId> rooms) {}

  @Override
  public boolean isReady() {
    return !closed && hintQueue != null;
  }

  @Override
  public synchronized void close() {
    closed = true;
    HintQueue queue = hintQueue;
    if (queue != null) {
      queue.close();
    }
  }
}
