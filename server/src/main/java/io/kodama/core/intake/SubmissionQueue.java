package io.kodama.core.intake;

import io.kodama.core.intake.SubmissionValidator.Proceed;
import io.kodama.core.intake.SubmissionValidator.Resolution;
import io.kodama.core.rules.MessageCheck;
import io.kodama.model.RoomId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one author's messages to each room in order on their way to the log. A message that needs a
 * store query or a check by the backend delays the messages behind it, but none to another room.
 * Confined to its executor.
 *
 * <p>A temporary rejection also rejects all later messages to its room, because they would overtake
 * the retry. On a connection, a {@link RetryBarrier} extends this to messages that are in transit.
 *
 * <p>Messages that wait for a check count against their user's share of a budget, and are rejected
 * beyond it. Other messages are bounded by the entry point, which stops reading.
 */
public final class SubmissionQueue {

  private static final Logger LOG = LoggerFactory.getLogger(SubmissionQueue.class);

  /** Each waiting HTTP request holds a slot that its user needs for other rooms. */
  private static final int MAX_WAITING_REQUESTS = 2 * MessageCheck.MAX_CALLS_PER_SENDER;

  private static final class Lane {
    /** Ascending by ordinal. It is the first one's turn. */
    final Deque<QueuedMessage> waiting = new ArrayDeque<>(2);

    @Nullable RetryBarrier barrier;

    boolean isIdle() {
      if (waiting.isEmpty() && barrier != null && barrier.isKnownToAuthor()) {
        barrier = null;
      }
      return waiting.isEmpty() && barrier == null;
    }
  }

  private final Executor executor;
  private final boolean isForRequests;
  private Map<RoomId, Lane> lanes = Map.of();
  private long nextOrdinal;
  private int checkedWeight;

  /**
   * Creates the queue of a connection.
   *
   * @param executor runs tasks in order on the thread that submits the author's messages
   */
  public SubmissionQueue(Executor executor) {
    this.executor = executor;
    this.isForRequests = false;
  }

  /** Creates a queue for concurrent HTTP requests, whose threads may all call {@link #add}. */
  SubmissionQueue() {
    this.executor = task -> Thread.startVirtualThread(() -> runExclusively(task));
    this.isForRequests = true;
  }

  private synchronized void runExclusively(Runnable task) {
    task.run();
  }

  /** Returns true if a message to the room may bypass the queue. */
  boolean isIdle(RoomId room) {
    return lanes.isEmpty() || !lanes.containsKey(room);
  }

  /** Returns the {@link MessageSubmission#weight} of the messages that wait for a check. */
  public int checkedWeight() {
    return checkedWeight;
  }

  /** Holds back the room after a temporary rejection of a message that did not reach the queue. */
  public void holdBack(RoomId room, UUID clientId) {
    raiseBarrier(lane(room), clientId, nextOrdinal++);
  }

  /**
   * Call just before a temporary rejection is sent to the author.
   *
   * @param requestReceipt asks the author to confirm the error, and returns the receipt's number
   */
  public void onReport(RoomId room, UUID clientId, LongSupplier requestReceipt) {
    Lane lane = lanes.get(room);
    RetryBarrier barrier = lane == null ? null : lane.barrier;
    if (barrier != null && barrier.isFor(clientId)) {
      barrier.awaitReceipt(requestReceipt.getAsLong());
    }
  }

  /** Records that the author has confirmed all receipts up to this number. */
  public void onReceipt(long confirmed) {
    if (lanes.isEmpty()) {
      return;
    }
    for (Lane lane : lanes.values()) {
      if (lane.barrier != null) {
        lane.barrier.onReceipt(confirmed);
      }
    }
    lanes.values().removeIf(Lane::isIdle);
  }

  /** Ends the checks of an author who has left, and rejects their messages. */
  public void cancelChecks() {
    for (Lane lane : List.copyOf(lanes.values())) {
      lane.waiting.stream()
          .filter(QueuedMessage::isChecked)
          .findFirst()
          .ifPresent(first -> reject(first, first.retryLater()));
    }
  }

  /** Completes the message's outcome after the turns of all earlier messages to its room. */
  synchronized void add(QueuedMessage message) {
    Lane lane = lane(message.key.roomId());
    message.ordinal = nextOrdinal++;
    if (lane.barrier != null && lane.barrier.isFor(message.key.clientId())) {
      lane.barrier = null;
    }
    boolean isHeldBack = !lane.isIdle() && lane.barrier != null;
    boolean isFull = isForRequests && lane.waiting.size() == MAX_WAITING_REQUESTS;
    // The first message is exempt from the budget, so that no user can keep another from sending.
    if (isHeldBack || isFull || (checkedWeight > 0 && !message.tryReserve())) {
      reject(message, message.retryLater());
      return;
    }
    checkedWeight += message.checkedWeight();
    lane.waiting.add(message);
    startChecks(lane);
    if (lane.waiting.size() == 1) {
      startTurn(lane, message);
    }
  }

  private Lane lane(RoomId room) {
    if (lanes.isEmpty()) {
      lanes = new HashMap<>(2);
    }
    return lanes.computeIfAbsent(room, _ -> new Lane());
  }

  /** Checks run ahead of their turns, so that their durations do not add up. */
  private static void startChecks(Lane lane) {
    lane.waiting.stream()
        .limit(MessageCheck.MAX_CALLS_PER_SENDER)
        .filter(QueuedMessage::isChecked)
        .forEach(QueuedMessage::resolve);
  }

  private void startTurn(Lane lane, QueuedMessage message) {
    message
        .resolve()
        .thenAcceptAsync(resolution -> finish(lane, message, resolution), executor)
        .exceptionallyAsync(
            failure -> {
              LOG.atWarn().log("Cannot append a message: {}", failure.toString());
              complete(lane, message, new SubmissionOutcome.Busy(Intake.RETRY_AFTER));
              return null;
            },
            executor);
  }

  private void finish(Lane lane, QueuedMessage message, Resolution resolution) {
    if (message.outcome.isDone()) {
      return; // rejected together with an earlier message
    }
    CompletableFuture<SubmissionOutcome> result = message.finish(resolution).toCompletableFuture();
    if (resolution instanceof Proceed && !result.isDone()) {
      endTurn(lane, message); // the log keeps the order from here on
    }
    result.thenAcceptAsync(outcome -> complete(lane, message, outcome), executor);
  }

  private void complete(Lane lane, QueuedMessage message, SubmissionOutcome outcome) {
    if (message.outcome.isDone()) {
      return;
    }
    if (outcome.isTemporary()) {
      reject(message, outcome);
    } else {
      endTurn(lane, message);
      message.outcome.complete(outcome);
    }
  }

  private void endTurn(Lane lane, QueuedMessage message) {
    if (lane.waiting.peekFirst() != message) {
      return;
    }
    release(lane.waiting.removeFirst());
    if (lane.isIdle()) {
      lanes.remove(message.key.roomId());
    } else if (!lane.waiting.isEmpty()) {
      startChecks(lane);
      startTurn(lane, lane.waiting.getFirst());
    }
  }

  /** Rejects a message temporarily, and then all that wait behind it. */
  private void reject(QueuedMessage message, SubmissionOutcome outcome) {
    Lane lane = lane(message.key.roomId());
    raiseBarrier(lane, message.key.clientId(), message.ordinal);
    Deque<QueuedMessage> rejected = new ArrayDeque<>();
    while (!lane.waiting.isEmpty() && lane.waiting.getLast().ordinal >= message.ordinal) {
      rejected.addFirst(lane.waiting.removeLast());
      release(rejected.getFirst());
    }
    message.outcome.complete(outcome);
    for (QueuedMessage later : rejected) {
      later.cancel();
      later.outcome.complete(later.retryLater());
    }
  }

  private void raiseBarrier(Lane lane, UUID clientId, long ordinal) {
    if (!isForRequests && (lane.barrier == null || lane.barrier.ordinal > ordinal)) {
      lane.barrier = new RetryBarrier(clientId, ordinal);
    }
  }

  private void release(QueuedMessage message) {
    checkedWeight -= message.checkedWeight();
    message.release();
  }
}
