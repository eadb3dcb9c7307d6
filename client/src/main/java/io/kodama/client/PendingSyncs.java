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
 * <p>Callers pass times from {@link System#nanoTime}. Not thread-safe: guarded by {@link
 * OutboundLock}.
 */
final class PendingSyncs {

  static final int MAX_PAGE_SIZE = 200;

  /** Maximum requests in flight. Pages are large, and the server reads them sequentially anyway. */
  private static final int MAX_IN_FLIGHT = 4;

  /** Maximum pending requests from the application. */
  private static final int MAX_APPLICATION_REQUESTS = 256;

  /**
   * A sync request.
   *
   * @param future the application's future, or null for an internal gap-filling request
   * @param rejections the number of earlier rejections
   * @param notBefore the earliest time to send it
   */
  record Request(
      String roomId,
      long afterSeq,
      int limit,
      @Nullable CompletableFuture<SyncPage> future,
      int rejections,
      long notBefore,
      long ordinal) {}

  private final PriorityQueue<Request> waiting =
      new PriorityQueue<>(
          Comparator.comparingLong(Request::notBefore).thenComparingLong(Request::ordinal));

  /** Requests in flight by room, in send order. */
  private final LinkedHashMap<String, Request> inFlight = new LinkedHashMap<>();

  private long lastOrdinal;
  private int applicationRequests;

  /**
   * @return false if the application has too many pending requests
   */
  boolean enqueue(
      String roomId, long afterSeq, int limit, @Nullable CompletableFuture<SyncPage> future) {
    if (future != null && applicationRequests >= MAX_APPLICATION_REQUESTS) {
      return false;
    }
    add(new Request(roomId, afterSeq, limit, future, 0, Long.MIN_VALUE, ++lastOrdinal));
    return true;
  }

  /** Schedules an internal request for the given time or later. */
  void schedule(String roomId, long afterSeq, long notBefore) {
    add(new Request(roomId, afterSeq, MAX_PAGE_SIZE, null, 0, notBefore, ++lastOrdinal));
  }

  /** Schedules a retry of a rejected request. */
  void retry(Request rejected, long notBefore) {
    add(
        new Request(
            rejected.roomId,
            rejected.afterSeq,
            rejected.limit,
            rejected.future,
            rejected.rejections + 1,
            notBefore,
            ++lastOrdinal));
  }

  private void add(Request request) {
    waiting.add(request);
    applicationRequests += request.future == null ? 0 : 1;
  }

  /** Returns the next request to send and marks it in flight, or returns null if none is due. */
  @Nullable Request next(long now) {
    if (inFlight.size() >= MAX_IN_FLIGHT) {
      return null;
    }
    List<Request> blocked = new ArrayList<>();
    Request found = null;
    while (found == null && !waiting.isEmpty() && waiting.element().notBefore <= now) {
      Request request = waiting.remove();
      if (inFlight.containsKey(request.roomId)) {
        blocked.add(request);
      } else {
        found = request;
        inFlight.put(request.roomId, request);
      }
    }
    waiting.addAll(blocked);
    return found;
  }

  /** Returns the time at which {@link #next} may have a request without any other state change. */
  long deadline(long now) {
    if (inFlight.size() >= MAX_IN_FLIGHT) {
      return Outbox.NEVER;
    }
    return waiting.stream()
        .mapToLong(Request::notBefore)
        .filter(time -> time > now)
        .min()
        .orElse(Outbox.NEVER);
  }

  /** Returns the unique ID of the oldest request in flight, or 0 if there is none. */
  long oldestId() {
    return inFlight.isEmpty() ? 0 : inFlight.firstEntry().getValue().ordinal;
  }

  /** Removes and returns the room's request in flight, or returns null if there is none. */
  @Nullable Request onResponse(String roomId) {
    return complete(inFlight.remove(roomId));
  }

  /**
   * Removes and returns the rejected request, or returns null if there is none.
   *
   * @param roomId null if the rejection names no room
   */
  @Nullable Request onRejected(@Nullable String roomId) {
    if (roomId != null) {
      return complete(inFlight.remove(roomId));
    }
    Map.Entry<String, Request> oldest = inFlight.pollFirstEntry();
    return oldest == null ? null : complete(oldest.getValue());
  }

  private @Nullable Request complete(@Nullable Request request) {
    if (request != null && request.future != null) {
      applicationRequests--;
    }
    return request;
  }

  /** Returns the number of requests in flight. */
  int inFlightCount() {
    return inFlight.size();
  }

  /** Removes and returns all requests: those in flight, oldest first, then the queued ones. */
  List<Request> clear() {
    List<Request> all = new ArrayList<>(inFlight.values());
    all.addAll(waiting);
    inFlight.clear();
    waiting.clear();
    applicationRequests = 0;
    return all;
  }
}
