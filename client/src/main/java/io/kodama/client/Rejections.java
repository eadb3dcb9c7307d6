package io.kodama.client;

import io.kodama.client.frame.ErrorCode;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.http.ProblemException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Interprets the server's {@code error} frames. */
final class Rejections {

  private Rejections() {}

  /** Returns the delay that the server requests before a retry, capped at one hour. */
  static Duration retryAfter(ServerFrame.Refusal rejection) {
    Long millis = rejection.retryAfterMs();
    return millis == null ? Duration.ZERO : Duration.ofMillis(Math.clamp(millis, 0, 3_600_000));
  }

  static RefusedException toException(ServerFrame.Refusal rejection) {
    return toException(rejection, null);
  }

  static RefusedException toException(ServerFrame.Refusal rejection, @Nullable String reason) {
    String message =
        rejection.code() == ErrorCode.UNKNOWN
            ? rejection.word() + ": " + rejection.message()
            : rejection.message();
    if (rejection.name() != null) {
      message = "event " + rejection.name() + " in room " + rejection.roomId() + ": " + message;
    }
    Long millis = rejection.retryAfterMs();
    return new RefusedException(
        rejection.code(), message, millis == null ? null : Duration.ofMillis(millis), reason);
  }

  /** A 403 without a code refuses the client's network, not the request, so a retry can succeed. */
  static boolean isNetworkRefusal(ProblemException problem) {
    return problem.status() == 403 && problem.code().isEmpty();
  }
}
