package io.kodama.feature.models;

import io.kodama.core.rest.ApiException;
import io.kodama.platform.http.ErrorReason;
import java.time.Duration;

/** A failed model call. Its message contains neither the API key nor any text of a user. */
public final class ModelException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final Duration RETRY_AFTER = Duration.ofSeconds(10);

  /** Why a call failed. */
  public enum Reason {
    UNREACHABLE,
    TIMED_OUT,
    /** The endpoint responded with an error status. */
    REJECTED,
    /** The input or the answer did not fit, even if the endpoint reported success. */
    TOO_LONG,
    BAD_ANSWER
  }

  private final Reason reason;
  private final int status;
  private final String remoteError;

  /**
   * @param message the cause, for administrators
   */
  public ModelException(Reason reason, String message) {
    this(reason, message, 0, "");
  }

  ModelException(Reason reason, String message, int status, String remoteError) {
    super(message, null, false, false);
    this.reason = reason;
    this.status = status;
    this.remoteError = remoteError;
  }

  public Reason reason() {
    return reason;
  }

  /** Returns the HTTP status of an error response, or 0. */
  int status() {
    return status;
  }

  /** Returns the body of an error response. It can quote the request, so never log it. */
  String remoteError() {
    return remoteError;
  }

  /** Returns the 503 for the user, which reveals nothing about the endpoint. */
  public ApiException toApiException() {
    return switch (reason) {
      case UNREACHABLE, REJECTED ->
          busy(
              ErrorReason.MODEL_UNAVAILABLE,
              "The model is unavailable. Try again later or contact an administrator.");
      case TIMED_OUT ->
          busy(ErrorReason.MODEL_TIMEOUT, "The model did not respond in time. Try again later.");
      case TOO_LONG ->
          busy(
              ErrorReason.MODEL_BAD_ANSWER,
              "The input or the answer is too long for the model. Contact an administrator.");
      case BAD_ANSWER ->
          busy(ErrorReason.MODEL_BAD_ANSWER, "The model returned an unusable answer. Try again.");
    };
  }

  private static ApiException busy(ErrorReason reason, String detail) {
    return ApiException.busy(detail, RETRY_AFTER).withReason(reason);
  }
}
