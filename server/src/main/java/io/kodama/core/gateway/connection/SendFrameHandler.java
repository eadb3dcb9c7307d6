package io.kodama.core.gateway.connection;

import io.kodama.core.gateway.connection.ConnectionState.Identity;
import io.kodama.core.gateway.rooms.ArchivedRooms;
import io.kodama.core.gateway.socket.GatewayErrors;
import io.kodama.core.intake.Intake;
import io.kodama.core.intake.MessageAuthor;
import io.kodama.core.intake.MessageSubmission;
import io.kodama.core.intake.SubmissionOutcome;
import io.kodama.core.intake.SubmissionOutcome.Reason;
import io.kodama.core.intake.SubmissionQueue;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.rules.MessageCheck.Unavailable;
import io.kodama.core.rules.Rule;
import io.kodama.model.Draft;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.ByteBudget;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.http.ErrorReason;
import io.kodama.platform.runtime.DiskSpace;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Submits {@code send} frames to the {@link Intake} and translates each outcome into an {@code ack}
 * or {@code error} frame. Runs on the connection's event loop.
 */
public final class SendFrameHandler {

  private static final SubmissionOutcome OVERLOADED =
      new SubmissionOutcome.Busy(Duration.ofSeconds(1));

  private final Intake intake;
  private final ArchivedRooms archive;
  private final String gatewayId;
  private final ByteBudget unacknowledged = HeapShare.INGEST_WINDOW.newBudget();

  public SendFrameHandler(Intake intake, ArchivedRooms archive, String gatewayId) {
    this.intake = intake;
    this.archive = archive;
    this.gatewayId = gatewayId;
  }

  /**
   * The connection's user as an author. Room membership is taken from the connection's
   * subscriptions.
   */
  private record ConnectionAuthor(
      GatewayConnection connection, UserId userId, Draft.Origin origin, ArchivedRooms archive)
      implements MessageAuthor {

    @Override
    public @Nullable Duration acquirePermit() {
      return connection.waitBeforeNextMessage();
    }

    @Override
    public boolean isMemberOf(RoomId room) {
      return connection.isMember(room);
    }

    @Override
    public boolean isArchived(RoomId room) {
      return archive.contains(room);
    }

    @Override
    public long newestSeq(RoomId room) {
      return connection.subscriptions().currentHead(room).seq();
    }

    @Override
    public SubmissionQueue submissionQueue() {
      return connection.sendQueue();
    }
  }

  void send(GatewayConnection connection, Identity identity, ClientFrame.Send send) {
    MessageSubmission submission =
        new MessageSubmission(
            send.roomId().orElse(null),
            send.clientId(),
            send.messageType(),
            send.content(),
            send.placement(),
            send.fileIds(),
            List.of(),
            send.options());
    MessageAuthor author =
        new ConnectionAuthor(
            connection, identity.userId(), new Draft.Origin(gatewayId, connection.id()), archive);
    CompletableFuture<SubmissionOutcome> outcome =
        hasCapacity(connection)
            ? intake.submit(submission, author).toCompletableFuture()
            : CompletableFuture.completedFuture(OVERLOADED);
    if (outcome.isDone()) {
      RoomId room = submission.roomId();
      if (outcome.join().isTemporary()
          && room != null
          && intake.isChecked(room)
          && connection.isMember(room)) {
        connection.sendQueue().holdBack(room, send.clientId());
      }
      respond(connection, send, outcome.join());
      return;
    }
    int weight = submission.weight();
    unacknowledged.reserve(weight * 1024L);
    connection.onSubmitted(weight);
    outcome.thenAccept(
        result ->
            connection
                .shard()
                .execute(
                    () -> {
                      unacknowledged.release(weight * 1024L);
                      respond(connection, send, result);
                      connection.onAcknowledged(weight);
                    }));
  }

  /** The second half of the budget is for connections that have no other message in progress. */
  private boolean hasCapacity(GatewayConnection connection) {
    long limit = unacknowledged.maxBytes() / (connection.hasUnacknowledged() ? 2 : 1);
    return unacknowledged.usedBytes() < limit;
  }

  private void respond(
      GatewayConnection connection, ClientFrame.Send send, SubmissionOutcome outcome) {
    if (outcome.isTemporary()) {
      connection
          .sendQueue()
          .onReport(send.roomId().orElseThrow(), send.clientId(), connection::requestReceipt);
    }
    switch (outcome) {
      case SubmissionOutcome.Accepted(Instant timestamp) ->
          connection.send(ServerFrames.ack(send.clientText(), timestamp));
      case SubmissionOutcome.Busy(Duration retryAfter) when intake.isDiskFull() ->
          connection.reject(
              send, ErrorCode.BUSY, ErrorReason.DISK_FULL, DiskSpace.FULL_MESSAGE, retryAfter);
      case SubmissionOutcome.Busy(Duration retryAfter) ->
          connection.reject(
              send,
              ErrorCode.BUSY,
              "The server cannot accept messages right now. Try again later.",
              retryAfter);
      case SubmissionOutcome.RateLimited(Duration retryAfter) ->
          connection.reject(
              send, ErrorCode.RATE_LIMITED, "Too many frames. Try again later.", retryAfter);
      // Released clients pause all rooms on RATE_LIMITED.
      case SubmissionOutcome.SlowMode slow ->
          connection.reject(send, ErrorCode.NOT_ALLOWED, slow.text(), slow.retryAfter());
      case SubmissionOutcome.CheckRejected(String reason) ->
          connection.reject(send, ErrorCode.NOT_ALLOWED, ErrorReason.CHECK_REJECTED, reason, null);
      case SubmissionOutcome.CheckUnavailable() ->
          connection.reject(
              send,
              ErrorCode.BUSY,
              ErrorReason.CHECK_UNAVAILABLE,
              Unavailable.TEXT,
              Unavailable.RETRY_AFTER);
      case SubmissionOutcome.Forbidden(Rule rule) ->
          connection.reject(send, GatewayErrors.code(rule), rule.errorReason(), rule.text(), null);
      case SubmissionOutcome.Rejected(Reason reason) ->
          connection.reject(
              send, GatewayErrors.code(reason), reason.errorReason(), reason.text(), null);
    }
  }
}
