package io.kodama.core.gateway;

import io.kodama.core.gateway.ConnectionState.Identity;
import io.kodama.core.intake.Author;
import io.kodama.core.intake.Intake;
import io.kodama.core.intake.Line;
import io.kodama.core.intake.Outcome;
import io.kodama.core.intake.Outcome.Reason;
import io.kodama.core.intake.Submission;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.model.Draft;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Submits {@code send} frames to the {@link Intake} and translates each outcome into an {@code ack}
 * or {@code error} frame. Runs on the connection's event loop.
 */
public final class Sender {

  private final Intake intake;
  private final Archive archive;
  private final String gatewayId;

  Sender(Intake intake, Archive archive, String gatewayId) {
    this.intake = intake;
    this.archive = archive;
    this.gatewayId = gatewayId;
  }

  /**
   * The connection's user as an author. Room membership is taken from the connection's
   * subscriptions.
   */
  private record Seated(Connection connection, UserId userId, Draft.Origin origin, Archive archive)
      implements Author {

    @Override
    public @Nullable Duration waitBeforeNext() {
      return connection.waitBeforeNextMessage();
    }

    @Override
    public boolean isMemberOf(RoomId room) {
      return connection.isIn(room);
    }

    @Override
    public boolean isArchived(RoomId room) {
      return archive.holds(room);
    }

    @Override
    public long newestIn(RoomId room) {
      return connection.seats().known(room).seq();
    }

    @Override
    public Line line() {
      return connection.sending();
    }
  }

  void send(Connection connection, Identity identity, ClientFrame.Send send) {
    Submission submission =
        new Submission(
            send.roomId().orElse(null),
            send.clientId(),
            send.messageType(),
            send.content(),
            send.placement(),
            send.fileIds());
    Author author =
        new Seated(
            connection, identity.userId(), new Draft.Origin(gatewayId, connection.id()), archive);
    CompletableFuture<Outcome> outcome = intake.take(submission, author).toCompletableFuture();
    if (outcome.isDone()) {
      answer(connection, send, outcome.join());
      return;
    }
    connection.asked();
    outcome.thenAccept(
        known ->
            connection
                .shard()
                .execute(
                    () -> {
                      answer(connection, send, known);
                      connection.answered();
                    }));
  }

  private static void answer(Connection connection, ClientFrame.Send send, Outcome outcome) {
    switch (outcome) {
      case Outcome.Accepted(Instant timestamp) ->
          connection.send(ServerFrames.ack(send.clientText(), timestamp));
      case Outcome.Busy(Duration retryAfter) ->
          connection.refuse(send, ErrorCode.BUSY, "cannot accept now", retryAfter);
      case Outcome.RateLimited(Duration retryAfter) ->
          connection.refuse(send, ErrorCode.RATE_LIMITED, "too many frames", retryAfter);
      case Outcome.Refused(Reason reason) ->
          connection.refuse(send, Refusals.code(reason), reason.text(), null);
    }
  }
}
