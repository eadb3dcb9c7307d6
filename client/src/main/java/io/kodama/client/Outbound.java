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
 * {@link Outbox}, {@link Questions}, {@link Signals}, {@link Deliveries}, {@link WatchedRooms} and
 * {@link EventQueue}.
 *
 * <p>Callers enqueue from any thread, the connection's writer {@linkplain #take takes} frames, and
 * the client thread reports responses. Futures are never completed, and the store is never called,
 * while the lock is held.
 */
final class Outbound {

  /** Maximum retries of an application's history request after temporary rejections. */
  private static final int MAX_REFUSALS = 5;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  /** Guards the store so that its order matches the outbox. Acquired before {@link #lock}. */
  private final ReentrantLock storing = new ReentrantLock();

  private final OutboxStore store;
  private final RandomGenerator random;
  private final Outbox outbox;
  private final Questions questions = new Questions();
  private final Signals signals = new Signals();
  private final Deliveries deliveries = new Deliveries();
  private final WatchedRooms watched = new WatchedRooms();
  private final EventQueue events = new EventQueue();
  private @Nullable Saying hello;
  private boolean pinging;
  private boolean connected;
  private boolean nudged;
  private @Nullable KodamaException over;

  /**
   * Loads the stored messages. Their acks are not reported, because their callers no longer exist.
   */
  Outbound(OutboxStore store, Settings.Bounds bounds, RandomGenerator random) {
    this.store = store;
    this.random = random;
    this.outbox = new Outbox(bounds, random);
    store.loadPosts().forEach(outbox::addLoaded);
  }

  // --- application requests

  /**
   * Stores and queues a message. The stage completes when the server acks or permanently rejects
   * it.
   */
  CompletionStage<Ack> send(NewPost message) {
    storing.lock();
    try {
      CompletableFuture<Ack> promise = new CompletableFuture<>();
      lock.lock();
      try {
        Outbox.Entry same = outbox.find(message.clientId());
        if (over != null) {
          promise.completeExceptionally(over);
        } else if (same != null) {
          return same.promise().minimalCompletionStage();
        } else if (outbox.isFull()) {
          promise.completeExceptionally(
              new OutboxFullException(outbox.size() + " messages wait to be acked"));
        }
      } finally {
        lock.unlock();
      }
      if (!promise.isDone()) {
        keep(message, promise);
      }
      return promise.minimalCompletionStage();
    } finally {
      storing.unlock();
    }
  }

  private void keep(NewPost message, CompletableFuture<Ack> promise) {
    try {
      store.addPost(message);
    } catch (RuntimeException e) {
      promise.completeExceptionally(e);
      return;
    }
    KodamaException tooLate;
    lock.lock();
    try {
      tooLate = over;
      if (tooLate == null) {
        outbox.add(message, promise);
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
    if (tooLate != null) {
      promise.completeExceptionally(tooLate);
    }
  }

  CompletionStage<SyncPage> history(String roomId, long afterSeq, int limit) {
    CompletableFuture<SyncPage> promise = new CompletableFuture<>();
    KodamaException refused = null;
    lock.lock();
    try {
      if (over != null) {
        refused = over;
      } else if (!connected) {
        refused = new DisconnectedException("there is no connection");
      } else if (!questions.ask(roomId, afterSeq, limit, promise)) {
        refused = new TooManyRequestsException("too many requests for history are waiting");
      } else {
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
    if (refused != null) {
      promise.completeExceptionally(refused);
    }
    return promise.minimalCompletionStage();
  }

  void signal(Consumer<Signals> change) {
    lock.lock();
    try {
      change.accept(signals);
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Queues a delivery receipt for a message that the application received. */
  void delivered(String roomId, long seq) {
    lock.lock();
    try {
      deliveries.delivered(roomId, seq);
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Drops the presence subscription after an oversized frame. Returns false if there was none. */
  boolean forgetWatched() {
    lock.lock();
    try {
      return signals.forgetWatched();
    } finally {
      lock.unlock();
    }
  }

  void typing(String roomId, boolean isTyping) {
    lock.lock();
    try {
      if (connected) {
        signals.type(roomId, isTyping);
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Applies a function to the live event subscriptions while holding the lock. */
  <T> T watched(Function<WatchedRooms, T> what) {
    lock.lock();
    try {
      T result = what.apply(watched);
      changed.signalAll();
      return result;
    } finally {
      lock.unlock();
    }
  }

  /** See {@link EventQueue#add}. */
  boolean event(ClientFrame.Event event) {
    lock.lock();
    try {
      boolean goes = events.add(event, connected);
      changed.signalAll();
      return goes;
    } finally {
      lock.unlock();
    }
  }

  /** See {@link EventQueue#refused}. */
  boolean eventRefused(ServerFrame.Refusal refusal, String name) {
    lock.lock();
    try {
      boolean again =
          events.refused(
              String.valueOf(refusal.roomId()),
              name,
              refusal.code().temporary(),
              System.nanoTime() + retryAfter(refusal).toNanos());
      changed.signalAll();
      return again;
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

  /** See {@link RoomFeeds.Asker#ask}. */
  boolean ask(String roomId, long afterSeq, int failures, Duration notBefore) {
    lock.lock();
    try {
      if (!connected) {
        return false;
      }
      Duration delay = notBefore.plus(RoomFeeds.delay(failures, random));
      questions.askLater(roomId, afterSeq, System.nanoTime() + delay.toNanos());
      changed.signalAll();
      return true;
    } finally {
      lock.unlock();
    }
  }

  /** Sends another {@code hello} on the open connection. */
  void renew(Saying fresh) {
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

  void connected(ServerFrame.Welcome welcome) {
    lock.lock();
    try {
      connected = true;
      signals.connected(welcome);
      watched.connected();
      events.connected();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Handles a disconnect: messages wait for the next connection, and history requests fail.
   *
   * @param unanswered whether the connection was aborted because a response timed out
   */
  void disconnected(boolean unanswered) {
    List<Questions.Question> lost;
    long open;
    lock.lock();
    try {
      connected = false;
      hello = null;
      pinging = false;
      outbox.disconnected();
      signals.disconnected();
      deliveries.disconnected();
      events.disconnected();
      open = questions.open();
      lost = questions.clear();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
    for (int i = 0; i < lost.size(); i++) {
      CompletableFuture<SyncPage> promise = lost.get(i).promise();
      if (promise != null) {
        promise.completeExceptionally(
            unanswered && i < open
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
      over = reason;
      left = outbox.clear();
    } finally {
      lock.unlock();
    }
    storing.lock();
    try {
      store.close();
    } finally {
      storing.unlock();
      left.forEach(entry -> entry.promise().completeExceptionally(reason));
    }
  }

  // --- writer thread

  /**
   * Returns the next frames to write. Blocks until frames are ready, {@link #nudge} is called, the
   * connection ends or the timeout elapses. The result may be empty.
   */
  List<Saying> take(int atMost, long waitNanos) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      long deadline = System.nanoTime() + waitNanos;
      while (true) {
        long now = System.nanoTime();
        List<Saying> frames = connected ? ready(atMost, now) : List.of();
        if (!frames.isEmpty() || nudged || !connected || deadline - now <= 0) {
          nudged = false;
          return frames;
        }
        long wait = deadline - now;
        changed.awaitNanos(atMost == 0 ? wait : Math.min(wait, untilMore(now)));
      }
    } finally {
      lock.unlock();
    }
  }

  private List<Saying> ready(int atMost, long now) {
    List<Saying> frames = new ArrayList<>();
    while (frames.size() < atMost) {
      Saying next = next(now);
      if (next == null) {
        break;
      }
      frames.add(next);
    }
    return frames;
  }

  private @Nullable Saying next(long now) {
    if (hello != null) {
      Saying fresh = hello;
      hello = null;
      return fresh;
    }
    if (pinging) {
      pinging = false;
      return Saying.of(new ClientFrame.Ping());
    }
    ClientFrame signal = signals.next();
    if (signal != null) {
      return Saying.of(signal);
    }
    ClientFrame list = watched.next(now);
    if (list != null) {
      return Saying.of(list);
    }
    Questions.Question question = questions.next(now);
    if (question != null) {
      return Saying.of(
          new ClientFrame.Sync(question.roomId(), question.afterSeq(), question.limit()));
    }
    NewPost message = outbox.next(now);
    if (message != null) {
      return codec -> codec.encodePost(message);
    }
    ClientFrame event = events.next(now);
    if (event != null) {
      return Saying.of(event);
    }
    ClientFrame delivered = deliveries.next(now);
    return delivered == null ? null : Saying.of(delivered);
  }

  private long untilMore(long now) {
    long deadline =
        LongStream.of(
                outbox.deadline(),
                questions.deadline(now),
                deliveries.deadline(now),
                watched.deadline(now),
                events.deadline(now))
            .min()
            .getAsLong();
    return deadline == Outbox.NEVER ? TimeUnit.HOURS.toNanos(1) : Math.max(1, deadline - now);
  }

  /** Wakes a blocked {@link #take}. */
  void nudge() {
    lock.lock();
    try {
      nudged = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Returns the IDs of the oldest unanswered send and sync, or 0 where there is none. */
  Unanswered unanswered() {
    lock.lock();
    try {
      return new Unanswered(outbox.oldestSending(), questions.oldest());
    } finally {
      lock.unlock();
    }
  }

  record Unanswered(long sending, long question) {}

  // --- responses

  void acked(UUID clientId, @Nullable Instant timestamp) {
    Outbox.Entry entry = removed(clientId);
    if (entry != null) {
      try {
        forget(clientId);
      } finally {
        entry.promise().complete(new Ack(clientId, timestamp));
      }
    }
  }

  /**
   * Handles the server's rejection of a message.
   *
   * @return false if no caller receives the failure, because the message was sent in a previous run
   */
  boolean refused(UUID clientId, ServerFrame.Refusal refusal) {
    if (refusal.code().temporary()) {
      lock.lock();
      try {
        boolean everything = refusal.code() == ErrorCode.RATE_LIMITED;
        outbox.postpone(clientId, retryAfter(refusal), everything, System.nanoTime());
        changed.signalAll();
      } finally {
        lock.unlock();
      }
      return true;
    }
    Outbox.Entry entry = removed(clientId);
    if (entry == null) {
      return true;
    }
    try {
      forget(clientId);
    } finally {
      entry.promise().completeExceptionally(refusal(refusal));
    }
    return !entry.loaded();
  }

  private Outbox.@Nullable Entry removed(UUID clientId) {
    lock.lock();
    try {
      changed.signalAll();
      return outbox.remove(clientId);
    } finally {
      lock.unlock();
    }
  }

  private void forget(UUID clientId) {
    storing.lock();
    try {
      store.remove(clientId);
    } finally {
      storing.unlock();
    }
  }

  /** Returns the request that a history page answers, or null if there is none. */
  Questions.@Nullable Question answered(String roomId) {
    lock.lock();
    try {
      changed.signalAll();
      return questions.answered(roomId);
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
  Questions.@Nullable Question refusedQuestion(ServerFrame.Refusal refusal) {
    Questions.Question question;
    boolean over = false;
    lock.lock();
    try {
      question = questions.refused(refusal.roomId());
      if (question != null && question.promise() != null) {
        over = !refusal.code().temporary() || question.refusals() >= MAX_REFUSALS;
        if (!over) {
          Duration delay =
              retryAfter(refusal).plus(RoomFeeds.delay(question.refusals() + 1, random));
          questions.repeat(question, System.nanoTime() + delay.toNanos());
        }
      }
      changed.signalAll();
    } finally {
      lock.unlock();
    }
    if (over && question != null && question.promise() != null) {
      question.promise().completeExceptionally(refusal(refusal));
    }
    return question;
  }

  static Duration retryAfter(ServerFrame.Refusal refusal) {
    Long millis = refusal.retryAfterMs();
    return millis == null ? Duration.ZERO : Duration.ofMillis(Math.clamp(millis, 0, 3_600_000));
  }

  static RefusedException refusal(ServerFrame.Refusal refusal) {
    String message =
        refusal.code() == ErrorCode.UNKNOWN
            ? refusal.word() + ": " + refusal.message()
            : refusal.message();
    if (refusal.name() != null) {
      message = "event " + refusal.name() + " in room " + refusal.roomId() + ": " + message;
    }
    return new RefusedException(refusal.code(), message);
  }
}
