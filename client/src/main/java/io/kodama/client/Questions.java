package io.kodama.client;

import io.kodama.client.frame.ServerFrame.SyncPage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the {@code sync} requests of one connection and matches responses to them.
 *
 * <p>A page identifies only its room, so each room has at most one request in flight. A rejection
 * without a room is matched to the oldest request, because the server reads history in request
 * order. A mismatch is harmless: the sequencer can repeat a request and takes the next messages
 * from any page.
 *
 * <p>Callers pass times from {@link System#nanoTime}. Not thread-safe: guarded by {@link Outbound}.
 */
final class Questions {

  static final int MAX_PAGE = 200;

  /** Maximum requests in flight. Pages are large, and the server reads them sequentially anyway. */
  private static final int MAX_OPEN = 4;

  /** Maximum pending requests from the application. */
  private static final int MAX_OWN = 256;

  /**
   * A sync request.
   *
   * @param promise the application's future, or null for an internal gap-filling request
   * @param refusals the number of earlier rejections
   * @param notBefore the earliest time to send it
   */
  record Question(
      String roomId,
      long afterSeq,
      int limit,
      @Nullable CompletableFuture<SyncPage> promise,
      int refusals,
      long notBefore,
      long ordinal) {}

  private final PriorityQueue<Question> waiting =
      new PriorityQueue<>(
          Comparator.comparingLong(Question::notBefore).thenComparingLong(Question::ordinal));

  /** Requests in flight by room, in send order. */
  private final LinkedHashMap<String, Question> open = new LinkedHashMap<>();

  private long asked;
  private int own;

  /**
   * @return false if the application has too many pending requests
   */
  boolean ask(
      String roomId, long afterSeq, int limit, @Nullable CompletableFuture<SyncPage> promise) {
    if (promise != null && own >= MAX_OWN) {
      return false;
    }
    add(new Question(roomId, afterSeq, limit, promise, 0, Long.MIN_VALUE, ++asked));
    return true;
  }

  /** Schedules an internal request for the given time or later. */
  void askLater(String roomId, long afterSeq, long notBefore) {
    add(new Question(roomId, afterSeq, MAX_PAGE, null, 0, notBefore, ++asked));
  }

  /** Schedules a retry of a rejected request. */
  void repeat(Question refused, long notBefore) {
    add(
        new Question(
            refused.roomId,
            refused.afterSeq,
            refused.limit,
            refused.promise,
            refused.refusals + 1,
            notBefore,
            ++asked));
  }

  private void add(Question question) {
    waiting.add(question);
    own += question.promise == null ? 0 : 1;
  }

  /** Returns the next request to send and marks it in flight, or returns null if none is due. */
  @Nullable Question next(long now) {
    if (open.size() >= MAX_OPEN) {
      return null;
    }
    List<Question> blocked = new ArrayList<>();
    Question found = null;
    while (found == null && !waiting.isEmpty() && waiting.element().notBefore <= now) {
      Question question = waiting.remove();
      if (open.containsKey(question.roomId)) {
        blocked.add(question);
      } else {
        found = question;
        open.put(question.roomId, question);
      }
    }
    waiting.addAll(blocked);
    return found;
  }

  /** Returns the time at which {@link #next} may have a request without any other state change. */
  long deadline(long now) {
    if (open.size() >= MAX_OPEN) {
      return Outbox.NEVER;
    }
    return waiting.stream()
        .mapToLong(Question::notBefore)
        .filter(time -> time > now)
        .min()
        .orElse(Outbox.NEVER);
  }

  /** Returns the unique ID of the oldest request in flight, or 0 if there is none. */
  long oldest() {
    return open.isEmpty() ? 0 : open.firstEntry().getValue().ordinal;
  }

  /** Removes and returns the room's request in flight, or returns null if there is none. */
  @Nullable Question answered(String roomId) {
    return closed(open.remove(roomId));
  }

  /**
   * Removes and returns the rejected request, or returns null if there is none.
   *
   * @param roomId null if the rejection names no room
   */
  @Nullable Question refused(@Nullable String roomId) {
    if (roomId != null) {
      return closed(open.remove(roomId));
    }
    Map.Entry<String, Question> oldest = open.pollFirstEntry();
    return oldest == null ? null : closed(oldest.getValue());
  }

  private @Nullable Question closed(@Nullable Question question) {
    if (question != null && question.promise != null) {
      own--;
    }
    return question;
  }

  /** Returns the number of requests in flight. */
  int open() {
    return open.size();
  }

  /** Removes and returns all requests: those in flight, oldest first, then the queued ones. */
  List<Question> clear() {
    List<Question> all = new ArrayList<>(open.values());
    all.addAll(waiting);
    open.clear();
    waiting.clear();
    own = 0;
    return all;
  }
}
