package io.kodama.core.gateway;

import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The sync requests of one connection. They are served one at a time, in order, and only while the
 * client keeps reading, so a client cannot request more than it consumes. Used only on the
 * connection's event loop.
 */
final class HistoryQueue {

  /**
   * Maximum number of queued requests. A client with more rooms must send further requests as
   * responses arrive.
   */
  private static final int MAX_WAITING = 5_000;

  private static final Duration RETRY = Duration.ofSeconds(1);

  private final Connection connection;
  private final History history;
  private final Deque<ClientFrame.Question> waiting = new ArrayDeque<>(4);
  private boolean reading;

  HistoryQueue(Connection connection, History history) {
    this.connection = connection;
    this.history = history;
  }

  void add(ClientFrame.Question question) {
    if (waiting.size() >= MAX_WAITING) {
      connection.refuse(question, ErrorCode.BUSY, "too many syncs are waiting", RETRY);
      return;
    }
    waiting.add(question);
    proceed();
  }

  /** Starts the next read if possible. */
  void proceed() {
    while (!reading && !waiting.isEmpty() && connection.hasRoom()) {
      ClientFrame.Question question = waiting.remove();
      RoomId room = question.roomId().orElse(null);
      ConnectionState.Identity identity = connection.identity();
      if (room == null || identity == null || !connection.isIn(room)) {
        refuse(question);
      } else {
        reading = true;
        history.read(
            room,
            identity.userId(),
            question,
            connection.seats().known(room),
            answer -> connection.shard().execute(() -> answer(room, question, answer)));
      }
    }
  }

  private void answer(RoomId room, ClientFrame.Question question, History.Answer answer) {
    reading = false;
    if (connection.identity() == null) {
      waiting.clear();
      return;
    }
    switch (answer) {
      case History.Answer.Page(byte[] frame) when connection.isIn(room) -> connection.send(frame);
      case History.Answer.Page _ -> refuse(question); // removed from the room during the read
      case History.Answer.NotMember() -> refuse(question);
      case History.Answer.UnknownRev() ->
          connection.refuse(
              question, ErrorCode.UNKNOWN_REV, "the room has no such change: read it anew", null);
      case History.Answer.Unreadable() ->
          connection.refuse(question, ErrorCode.BUSY, "the history cannot be read now", RETRY);
    }
    proceed();
  }

  private void refuse(ClientFrame.Question question) {
    connection.refuse(
        question, ErrorCode.NOT_MEMBER, "not a member of room " + question.roomText(), null);
  }
}
