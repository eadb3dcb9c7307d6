package io.kodama.client;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ErrorCode;
import io.kodama.client.frame.NewPost;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.frame.ServerFrame.SyncPage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates all outgoing frames and the futures that wait for their responses. One lock guards
 * {@link Outbox}, {@link PendingSyncs}, {@link SignalQueue}, {@link DeliveryReceipts}, {@link
 * LiveEventSubscriptions} and {@link LiveEventQueue}.
 *
 * <p>Callers enqueue from any thread, the connection's writer {@linkplain #take takes} frames, and
 * the client thread reports responses. Futures are never completed, and the store is never called,
 * while the lock is held.
 */
final class OutboundQueue {

  /** Maximum retries of an application's history request after temporary rejections. */
  private static final int MAX_SYNC_RETRIES = 5;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  /** Guards the store so that its order matches the outbox. Acquired before {@link #lock}. */
  private final ReentrantLock storeLock = new ReentrantLock();

  private final OutboxStore store;
  private final RandomGenerator random;
  private final Outbox outbox;
  private final PendingSyncs syncs = new PendingSyncs();
  private final SignalQueue signals = new SignalQueue();
  private final DeliveryReceipts receipts = new DeliveryReceipts();
  private final LiveEventSubscriptions subscriptions = new LiveEventSubscriptions();
  private final LiveEventQueue events = new LiveEventQueue();
  private @Nullable OutboundFrame hello;
  private boolean pinging;
  private boolean connected;
  private boolean wakeUpRequested;
  private @Nullable KodamaException stopped;

  /**
   * Loads the stored messages. Their acks are not reported, because their callers no longer exist.
   */
  OutboundQueue(OutboxStore store, ClientSettings.Limits limits, RandomGenerator random) {
    this.store = store;
    this.random = random;
    this.outbox = new Outbox(limits, random);
    store.loadPosts().forEach(outbox::addLoaded);
  }

  // --- application requests

  /**
   * Stores and queues a message. The stage completes when the server acks or permanently rejects
   * it.
   */
  CompletionStage<Ack> send(NewPost message) {
    storeLock.lock();
    try {
      CompletableFuture<Ack> future = new CompletableFuture<>();
      lock.lock();
      try {
        Outbox.Entry existing = outbox.find(message.clientId());
        if (stopped != null) {
          future.completeExceptionally(stopped);
        } else if (existing != null) {
          return existing.future().minimalCompletionStage();
        } else if (outbox.isFull()) {
          future.completeExceptionally(
              new OutboxFullException(outbox.size() + " messages wait to be acked"));
        }
      } finally {
        lock.unlock();
      }
      if (!future.isDone()) {
        storeAndEnqueue(message, future);
      }
      return future.minimalCompletionStage();
    } finally {
      storeLock.unlock();
    }
  }

  private void storeAndEnqueue(NewPost message, CompletableFuture<Ack> future) {
    try {
      store.addPost(message);
    } catch (RuntimeException e) {
      future.completeExceptionally(e);
      return;
    }
    KodamaException stopReason;
    lock.lock();
    try {
      stopReason = stopped;
      if (stopReason == null) {
        outbox.add(message, future);
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
    if (stopReason != null) {
      future.completeExceptionally(stopReason);
    }
  }

  CompletionStage<SyncPage> history(String roomId, long afterSeq, int limit) {
    CompletableFuture<SyncPage> future = new CompletableFuture<>();
    KodamaException failure = null;
    lock.lock();
    try {
      if (stopped != null) {
        failure = stopped;
      } else if (!connected) {
        failure = new DisconnectedException("there is no connection");
      } else if (!syncs.enqueue(roomId, afterSeq, limit, future)) {
        failure = new TooManyRequestsException("too many requests for history are waiting");
      } else {
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
    if (failure != null) {
      future.completeExceptionally(failure);
    }
    return future.minimalCompletionStage();
  }

  void updateSignals(Consumer<SignalQueue> change) {
    lock.lock();
    try {
      change.accept(signals);
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Queues a delivery receipt for a message that the application received. */
  void addDeliveryReceipt(String roomId, long seq) {
    lock.lock();
    try {
      receipts.add(roomId, seq);
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Drops the presence subscription after an oversized frame. Returns false if there was none. */
  boolean clearPresenceSubscription() {
    lock.lock();
    try {
      return signals.clearPresenceSubscription();
    } finally {
      lock.unlock();
    }
  }

  void typing(String roomId, boolean isTyping) {
    lock.lock();
    try {
      if (connected) {
        signals.setTyping(roomId, isTyping);
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Applies a function to the live event subscriptions while holding the lock. */
  <T> T withSubscriptions(Function<LiveEventSubscriptions, T> action) {
    lock.lock();
    try {
      T result = action.apply(subscriptions);
      changed.signalAll();
      return result;
    } finally {
      lock.unlock();
    }
  }

  /** See {@link LiveEventQueue#add}. */
  boolean sendEvent(ClientFrame.Event event) {
    lock.lock();
    try {
      boolean accepted = events.add(event, connected);
      changed.signalAll();
      return accepted;
    } finally {
      lock.unlock();
    }
  }

  /** See {@link LiveEventQueue#onRejected}. */
  boolean onEventRejected(ServerFrame.Refusal rejection, String name) {
    lock.lock();
    try {
      boolean willResend =
          events.onRejected(
              String.valueOf(rejection.roomId()),
              name,
              rejection.code().temporary(),
              System.nanoTime() + retryAfter(rejection).toNanos());
      changed.signalAll();
      return willResend;
    } finally {
      lock.unlock();
    }
  }

  int pending() {
    lock.lock();
    try {
      return outbox.size();
    } finally {
      lock.unlock();
    }
  }

  // --- internal requests

  /** See {@link MessageSequencer.SyncRequester#requestSync}. */
  boolean requestSync(String roomId, long afterSeq, int failures, Duration notBefore) {
    lock.lock();
    try {
      if (!connected) {
        return false;
      }
      Duration delay = notBefore.plus(MessageSequencer.retryDelay(failures, random));
      syncs.schedule(roomId, afterSeq, System.nanoTime() + delay.toNanos());
      changed.signalAll();
      return true;
    } finally {
      lock.unlock();
    }
  }

  /** Sends another {@code hello} on the open connection. */
  void reauthenticate(OutboundFrame fresh) {
    lock.lock();
    try {
      if (connected) {
        hello = fresh;
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Sends a ping to make the server respond. */
  void ping() {
    lock.lock();
    try {
      pinging = connected;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  // --- connection lifecycle

  void onConnected(ServerFrame.Welcome welcome) {
    lock.lock();
    try {
      connected = true;
      signals.onConnected(welcome);
      subscriptions.onConnected();
      events.onConnected();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Handles a disconnect: messages wait for the next connection, and history requests fail.
   *
   * @param responseTimedOut whether the connection was aborted because a response timed out
   */
  void onDisconnected(boolean responseTimedOut) {
    List<PendingSyncs.Request> lost;
    long open;
    lock.lock();
    try {
      connected = false;
      hello = null;
      pinging = false;
      outbox.onDisconnected();
      signals.onDisconnected();
      receipts.onDisconnected();
      events.onDisconnected();
      open = syncs.inFlightCount();
      lost = syncs.clear();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
    for (int i = 0; i < lost.size(); i++) {
      CompletableFuture<SyncPage> future = lost.get(i).future();
      if (future != null) {
        future.completeExceptionally(
            responseTimedOut && i < open
                ? new RequestTimeoutException("no history of " + lost.get(i).roomId() + " came")
                : new DisconnectedException("the connection was lost"));
      }
    }
  }

  /** Stops sending and closes the store. Unacked messages remain in the store. */
  void stop(KodamaException reason) {
    List<Outbox.Entry> left;
    lock.lock();
    try {
      stopped = reason;
      left = outbox.clear();
    } finally {
      lock.unlock();
    }
    storeLock.lock();
    try {
      store.close();
    } finally {
      storeLock.unlock();
      left.forEach(entry -> entry.future().completeExceptionally(reason));
    }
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
        List<OutboundFrame> frames = connected ? pollFrames(maxFrames, now) : List.of();
        if (!frames.isEmpty() || wakeUpRequested || !connected || deadline - now <= 0) {
          wakeUpRequested = false;
          return frames;
        }
        long wait = deadline - now;
        changed.awaitNanos(maxFrames == 0 ? wait : Math.min(wait, nanosUntilNextFrame(now)));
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
    ClientFrame signal = signals.next();
    if (signal != null) {
      return OutboundFrame.of(signal);
    }
    ClientFrame list = subscriptions.next(now);
    if (list != null) {
      return OutboundFrame.of(list);
    }
    PendingSyncs.Request question = syncs.next(now);
    if (question != null) {
      return OutboundFrame.of(
          new ClientFrame.Sync(question.roomId(), question.afterSeq(), question.limit()));
    }
    NewPost message = outbox.next(now);
    if (message != null) {
      return codec -> codec.encodePost(message);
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
    lock.lock();
    try {
      wakeUpRequested = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Returns the IDs of the oldest unanswered send and sync, or 0 where there is none. */
  OldestPending oldestPending() {
    lock.lock();
    try {
      return new OldestPending(outbox.oldestSendId(), syncs.oldestId());
    } finally {
      lock.unlock();
    }
  }

  record OldestPending(long sendId, long syncId) {}

  // --- responses

  void onAck(UUID clientId, @Nullable Instant timestamp) {
    Outbox.Entry entry = removeFromOutbox(clientId);
    if (entry != null) {
      try {
        removeFromStore(clientId);
      } finally {
        entry.future().complete(new Ack(clientId, timestamp));
      }
    }
  }

  /**
   * Handles the server's rejection of a message.
   *
   * @return false if no caller receives the failure, because the message was sent in a previous run
   */
  boolean onMessageRejected(UUID clientId, ServerFrame.Refusal rejection) {
    if (rejection.code().temporary()) {
      lock.lock();
      try {
        boolean allRooms = rejection.code() == ErrorCode.RATE_LIMITED;
        outbox.postpone(clientId, retryAfter(rejection), allRooms, System.nanoTime());
        changed.signalAll();
      } finally {
        lock.unlock();
      }
      return true;
    }
    Outbox.Entry entry = removeFromOutbox(clientId);
    if (entry == null) {
      return true;
    }
    try {
      removeFromStore(clientId);
    } finally {
      entry.future().completeExceptionally(toException(rejection));
    }
    return !entry.loaded();
  }

  private Outbox.@Nullable Entry removeFromOutbox(UUID clientId) {
    lock.lock();
    try {
      changed.signalAll();
      return outbox.remove(clientId);
    } finally {
      lock.unlock();
    }
  }

  private void removeFromStore(UUID clientId) {
    storeLock.lock();
    try {
      store.remove(clientId);
    } finally {
      storeLock.unlock();
    }
  }

  /** Returns the request that a history page answers, or null if there is none. */
  PendingSyncs.@Nullable Request onSyncResponse(String roomId) {
    lock.lock();
    try {
      changed.signalAll();
      return syncs.onResponse(roomId);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Handles a rejection that is not for a message. Retries or fails an application's history
   * request.
   *
   * @return the rejected request, or null if there is none
   */
  PendingSyncs.@Nullable Request onSyncRejected(ServerFrame.Refusal rejection) {
    PendingSyncs.Request question;
    boolean stopped = false;
    lock.lock();
    try {
      question = syncs.onRejected(rejection.roomId());
      if (question != null && question.future() != null) {
        stopped = !rejection.code().temporary() || question.rejections() >= MAX_SYNC_RETRIES;
        if (!stopped) {
          Duration delay =
              retryAfter(rejection)
                  .plus(MessageSequencer.retryDelay(question.rejections() + 1, random));
          syncs.retry(question, System.nanoTime() + delay.toNanos());
        }
      }
      changed.signalAll();
    } finally {
      lock.unlock();
    }
    if (stopped && question != null && question.future() != null) {
      question.future().completeExceptionally(toException(rejection));
    }
    return question;
  }

  static Duration retryAfter(ServerFrame.Refusal rejection) {
    Long millis = rejection.retryAfterMs();
    return millis == null ? Duration.ZERO : Duration.ofMillis(Math.clamp(millis, 0, 3_600_000));
  }

  static RefusedException toException(ServerFrame.Refusal rejection) {
    String message =
        rejection.code() == ErrorCode.UNKNOWN
            ? rejection.word() + ": " + rejection.message()
            : rejection.message();
    if (rejection.name() != null) {
      message = "event " + rejection.name() + " in room " + rejection.roomId() + ": " + message;
    }
    return new RefusedException(rejection.code(), message);
  }
}
