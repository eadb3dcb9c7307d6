package io.kodama.client;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.NewPost;
import io.kodama.client.frame.ServerFrame;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Collects all outgoing frames and decides which one is written next. One {@link OutboundLock}
 * guards {@link Outbox}, {@link PendingSyncs}, {@link SignalQueue}, {@link RoomFocus}, {@link
 * Calls}, {@link DeliveryReceipts}, {@link LiveEventSubscriptions} and {@link LiveEventQueue}.
 * Frames whose response completes a future are queued through {@link #messages} and {@link
 * #history}.
 *
 * <p>Callers enqueue from any thread, the connection's writer {@linkplain #take takes} frames, and
 * the client thread reports responses.
 */
final class OutboundQueue {

  private final OutboundLock lock = new OutboundLock();
  private final Outbox outbox;
  private final PendingSyncs syncs = new PendingSyncs();
  private final SignalQueue signals = new SignalQueue();
  private final RoomFocus focus = new RoomFocus();
  private final DeliveryReceipts receipts = new DeliveryReceipts();
  private final LiveEventSubscriptions subscriptions = new LiveEventSubscriptions();
  private final LiveEventQueue events = new LiveEventQueue();
  private final Calls calls = new Calls(lock);
  private final MessageSender messages;
  private final HistoryRequester history;
  private @Nullable OutboundFrame hello;
  private boolean pinging;
  private boolean wakeUpRequested;

  OutboundQueue(OutboxStore store, ClientSettings.Limits limits, RandomGenerator random) {
    this.outbox = new Outbox(limits, random);
    this.messages = new MessageSender(lock, outbox, store);
    this.history = new HistoryRequester(lock, syncs, random);
  }

  MessageSender messages() {
    return messages;
  }

  HistoryRequester history() {
    return history;
  }

  Calls calls() {
    return calls;
  }

  // --- signals and live events

  void updateSignals(Consumer<SignalQueue> change) {
    lock.update(() -> change.accept(signals));
  }

  void updateFocus(Consumer<RoomFocus> change) {
    lock.update(() -> change.accept(focus));
  }

  /** Queues a delivery receipt for a message that the application received. */
  void addDeliveryReceipt(String roomId, long seq) {
    lock.update(() -> receipts.add(roomId, seq));
  }

  /** Drops the presence subscription after an oversized frame. Returns false if there was none. */
  boolean clearPresenceSubscription() {
    return lock.updateAndGet(signals::clearPresenceSubscription);
  }

  void typing(String roomId, boolean isTyping) {
    updateIfConnected(() -> signals.setTyping(roomId, isTyping));
  }

  /** Applies a function to the live event subscriptions while holding the lock. */
  <T> T withSubscriptions(Function<LiveEventSubscriptions, T> action) {
    return lock.updateAndGet(() -> action.apply(subscriptions));
  }

  /** See {@link LiveEventQueue#add}. */
  boolean sendEvent(ClientFrame.Event event) {
    return lock.updateAndGet(() -> events.add(event, lock.isConnected()));
  }

  /** See {@link LiveEventQueue#onRejected}. */
  boolean onEventRejected(ServerFrame.Refusal rejection, String name) {
    String roomId = String.valueOf(rejection.roomId());
    long retryAt = System.nanoTime() + Rejections.retryAfter(rejection).toNanos();
    return lock.updateAndGet(
        () -> events.onRejected(roomId, name, rejection.code().temporary(), retryAt));
  }

  // --- connection lifecycle

  /** Sends another {@code hello} on the open connection. */
  void reauthenticate(OutboundFrame fresh) {
    updateIfConnected(() -> hello = fresh);
  }

  /** Sends a ping to make the server respond. */
  void ping() {
    updateIfConnected(() -> pinging = true);
  }

  private void updateIfConnected(Runnable action) {
    lock.update(
        () -> {
          if (lock.isConnected()) {
            action.run();
          }
        });
  }

  void onConnected(ServerFrame.Welcome welcome, List<String> features) {
    lock.update(
        () -> {
          lock.setConnected(true);
          signals.onConnected(welcome);
          focus.onConnected(features);
          calls.onConnected(features);
          subscriptions.onConnected();
          events.onConnected();
        });
  }

  /**
   * Handles a disconnect: messages wait for the next connection, and history requests fail.
   *
   * @param responseTimedOut whether the connection was aborted because a response timed out
   */
  void onDisconnected(boolean responseTimedOut) {
    Runnable failRequests =
        lock.updateAndGet(
            () -> {
              lock.setConnected(false);
              hello = null;
              pinging = false;
              outbox.onDisconnected();
              signals.onDisconnected();
              receipts.onDisconnected();
              events.onDisconnected();
              calls.onDisconnected();
              return history.onDisconnected(responseTimedOut);
            });
    failRequests.run();
  }

  /** Stops sending and closes the store. Unacked messages remain in the store. */
  void stop(KodamaException reason) {
    lock.update(() -> lock.stop(reason));
    messages.stop(reason);
  }

  // --- writer thread

  /**
   * Returns the next frames to write. Blocks until frames are ready, {@link #wakeUp} is called, the
   * connection ends or the timeout elapses. The result may be empty.
   */
  List<OutboundFrame> take(int maxFrames, long waitNanos) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      long deadline = System.nanoTime() + waitNanos;
      while (true) {
        long now = System.nanoTime();
        List<OutboundFrame> frames = lock.isConnected() ? pollFrames(maxFrames, now) : List.of();
        if (!frames.isEmpty() || wakeUpRequested || !lock.isConnected() || deadline - now <= 0) {
          wakeUpRequested = false;
          return frames;
        }
        long wait = deadline - now;
        lock.awaitUpdate(maxFrames == 0 ? wait : Math.min(wait, nanosUntilNextFrame(now)));
      }
    } finally {
      lock.unlock();
    }
  }

  private List<OutboundFrame> pollFrames(int maxFrames, long now) {
    List<OutboundFrame> frames = new ArrayList<>();
    while (frames.size() < maxFrames) {
      OutboundFrame next = next(now);
      if (next == null) {
        break;
      }
      frames.add(next);
    }
    return frames;
  }

  private @Nullable OutboundFrame next(long now) {
    if (hello != null) {
      OutboundFrame fresh = hello;
      hello = null;
      return fresh;
    }
    if (pinging) {
      pinging = false;
      return OutboundFrame.of(new ClientFrame.Ping());
    }
    ClientFrame focused = focus.next(now);
    if (focused != null) {
      return OutboundFrame.of(focused);
    }
    ClientFrame signal = signals.next();
    if (signal != null) {
      return OutboundFrame.of(signal);
    }
    ClientFrame list = subscriptions.next(now);
    if (list != null) {
      return OutboundFrame.of(list);
    }
    PendingSyncs.Request request = syncs.next(now);
    if (request != null) {
      return OutboundFrame.of(
          new ClientFrame.Sync(request.roomId(), request.afterSeq(), request.limit()));
    }
    NewPost message = outbox.next(now);
    if (message != null) {
      return codec -> codec.encodePost(message);
    }
    OutboundFrame callSignal = calls.next();
    if (callSignal != null) {
      return callSignal;
    }
    ClientFrame event = events.next(now);
    if (event != null) {
      return OutboundFrame.of(event);
    }
    ClientFrame delivered = receipts.next(now);
    return delivered == null ? null : OutboundFrame.of(delivered);
  }

  private long nanosUntilNextFrame(long now) {
    long deadline =
        LongStream.of(
                outbox.deadline(),
                focus.deadline(),
                syncs.deadline(now),
                receipts.deadline(now),
                subscriptions.deadline(now),
                events.deadline(now))
            .min()
            .getAsLong();
    return deadline == Outbox.NEVER ? TimeUnit.HOURS.toNanos(1) : Math.max(1, deadline - now);
  }

  /** Wakes a blocked {@link #take}. */
  void wakeUp() {
    lock.update(() -> wakeUpRequested = true);
  }

  /** Returns the IDs of the oldest unanswered send and sync, or 0 where there is none. */
  OldestPending oldestPending() {
    return lock.read(() -> new OldestPending(outbox.oldestSendId(), syncs.oldestId()));
  }

  record OldestPending(long sendId, long syncId) {}
}
