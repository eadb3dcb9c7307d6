package io.kodama.core.gateway.socket;

import io.kodama.core.intake.SubmissionOutcome.Reason;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.core.protocol.ServerFrames.ErrorSubject;
import io.kodama.core.rules.Rule;
import io.kodama.model.RoomId;
import io.kodama.platform.telemetry.Metrics.RejectionReason;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Maps rejections to protocol error codes and metric labels. */
public final class GatewayErrors {

  private GatewayErrors() {}

  public static ErrorCode code(Rule broken) {
    return broken == Rule.ARCHIVED || broken == Rule.BLOCKED_WORD
        ? ErrorCode.BAD_REQUEST
        : ErrorCode.NOT_ALLOWED;
  }

  public static ErrorCode code(Reason reason) {
    return switch (reason) {
      case NOT_MEMBER -> ErrorCode.NOT_MEMBER;
      case UPGRADING, BACKEND_TYPE -> ErrorCode.NOT_ALLOWED;
      case TOO_LONG -> ErrorCode.TOO_LARGE;
      // Must stay BAD_REQUEST: released clients retry a message that is rejected with a code they
      // do not know.
      case EMPTY,
          NOT_TEXT,
          BAD_TYPE,
          BAD_NOTE,
          RESERVED_TYPE,
          NO_SUCH_MESSAGE,
          NO_SUCH_FILE,
          TOO_MANY_FILES,
          BAD_POLL,
          TEXT_TYPE_REQUIRED,
          NOT_FORWARDABLE,
          NOT_ASSIGNABLE,
          NAMES_TOO_MANY,
          UNSTORABLE ->
          ErrorCode.BAD_REQUEST;
    };
  }

  static RejectionReason metric(ErrorCode code) {
    return switch (code) {
      case BAD_REQUEST, NOT_FOUND, NOT_ALLOWED, UNKNOWN_REV -> RejectionReason.BAD_REQUEST;
      case NOT_MEMBER -> RejectionReason.NOT_MEMBER;
      case TOO_LARGE -> RejectionReason.TOO_LARGE;
      case RATE_LIMITED -> RejectionReason.RATE_LIMITED;
      case BUSY -> RejectionReason.BUSY;
      case INTERNAL -> RejectionReason.INTERNAL;
    };
  }

  /** Returns the subject of a rejected frame, for the error frame. */
  static ErrorSubject subject(ClientFrame frame) {
    return switch (frame) {
      case ClientFrame.Send send -> new ErrorSubject(send.clientText(), text(send.roomId()));
      case ClientFrame.Question question -> new ErrorSubject(null, question.roomText());
      case ClientFrame.Read read -> new ErrorSubject(null, text(read.roomId()));
      case ClientFrame.Delivered delivered -> new ErrorSubject(null, text(delivered.roomId()));
      case ClientFrame.Typing typing -> new ErrorSubject(null, text(typing.roomId()));
      case ClientFrame.Event event -> new ErrorSubject(null, event.roomText(), event.name());
      case ClientFrame.Signal signal ->
          new ErrorSubject(null, null, null, signal.callId(), signal.to());
      case ClientFrame.Malformed(_, _, ClientFrame.Named(var room, var name)) ->
          new ErrorSubject(null, room, name);
      case ClientFrame.Malformed malformed -> new ErrorSubject(malformed.clientId(), null);
      case ClientFrame.Hello _,
          ClientFrame.WatchPresence _,
          ClientFrame.WatchProfiles _,
          ClientFrame.Focus _,
          ClientFrame.Watch _,
          ClientFrame.Ping _ ->
          ErrorSubject.NONE;
    };
  }

  private static @Nullable String text(Optional<RoomId> room) {
    return room.map(RoomId::toString).orElse(null);
  }
}
