package io.kodama.core.gateway.rooms;

import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.core.store.Viewer;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The sync requests of one connection. They are served one at a time, in order, and only while the
 * client keeps reading, so a client cannot request more than it consumes. Used only on the
 * connection's event loop.
 */
public final class HistoryQueue {

  /**
   * Maximum number of queued requests. A client with more rooms must send further requests as
   * responses arrive.
   */
  private static final int MAX_QUEUED = 5_000;

  /** The approximate memory of a queued request. */
  private static final int REQUEST_BYTES = 128;

  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private final RoomConnection connection;
  private final HistoryReader history;
  private final Deque<ClientFrame.Question> queue = new ArrayDeque<>(4);
  private boolean reading;

  public HistoryQueue(RoomConnection connection, HistoryReader history) {
    this.connection = connection;
    this.history = history;
  }

  public void add(ClientFrame.Question request) {
    if (queue.size() >= MAX_QUEUED) {
      connection.reject(
          request,
          ErrorCode.BUSY,
          "Too many sync requests are pending. Try again later.",
          RETRY_AFTER);
      return;
    }
    queue.add(request);
    connection.writer().growth().add(REQUEST_BYTES);
    proceed();
  }

  /** Returns the approximate memory of the queued requests. */
  public long bytes() {
    return (long) queue.size() * REQUEST_BYTES;
  }

  /** Starts the next read if possible. */
  public void proceed() {
    while (!reading && !queue.isEmpty() && connection.hasWriteCapacity()) {
      ClientFrame.Question request = queue.remove();
      RoomId room = request.roomId().orElse(null);
      Viewer viewer = connection.viewer();
      if (room == null || viewer == null || !connection.isMember(room)) {
        rejectNotMember(request);
      } else {
        reading = true;
        history.read(
            room,
            viewer,
            request,
            connection.subscriptions().currentHead(room),
            result -> connection.shard().execute(() -> onResult(room, request, result)));
      }
    }
  }

  private void onResult(RoomId room, ClientFrame.Question request, HistoryReader.Result result) {
    reading = false;
    if (!connection.isOpen()) {
      queue.clear();
      return;
    }
    switch (result) {
      case HistoryReader.Result.Page(byte[] frame) when connection.isMember(room) ->
          connection.send(frame);
      case HistoryReader.Result.Page _ ->
          rejectNotMember(request); // removed from the room during the read
      case HistoryReader.Result.NotMember() -> rejectNotMember(request);
      case HistoryReader.Result.UnknownRev() ->
          connection.reject(
              request,
              ErrorCode.UNKNOWN_REV,
              "The room has no such revision. Reload the room.",
              null);
      case HistoryReader.Result.Unavailable() ->
          connection.reject(
              request,
              ErrorCode.BUSY,
              "Message history is temporarily unavailable. Try again later.",
              RETRY_AFTER);
    }
    proceed();
  }

  private void rejectNotMember(ClientFrame.Question request) {
    connection.reject(
        request,
        ErrorCode.NOT_MEMBER,
        "You are not a member of room " + request.roomText() + ".",
        null);
  }
}
