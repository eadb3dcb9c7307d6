package io.kodama.core.rest;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.model.Message;
import io.kodama.platform.capacity.OverloadException;
import io.kodama.platform.http.ErrorReason;
import io.kodama.platform.runtime.DiskSpace;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A rejected request, returned to the caller as RFC 9457 problem details. It is thrown where the
 * error is detected and converted to a response in one place. It has no stack trace, because it
 * does not indicate a bug.
 */
public final class ApiException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** The values of {@code code}. The wire form is the lowercase name. */
  public enum Code {
    UNAUTHENTICATED(401, "Authentication required"),
    TOKEN_EXPIRED(401, "Token expired"),
    WRONG_CREDENTIALS(401, "Incorrect username or password"),
    SECOND_STEP_REQUIRED(401, "Two-factor code required"),
    INVALID_REFRESH_TOKEN(401, "Invalid refresh token"),
    NOT_ALLOWED(403, "Not allowed"),
    WRONG_PASSWORD(403, "Incorrect password"),
    WRONG_CODE(403, "Incorrect code"),
    PASSKEY_REFUSED(403, "Passkey rejected"),
    INVITE_INVALID(403, "Invalid invitation"),
    REGISTRATION_CLOSED(403, "Registration is closed"),
    RESET_INVALID(403, "Invalid reset link"),
    IDENTITY_INVALID(403, "Single sign-on failed"),
    IDENTITY_REFUSED(403, "External identity not allowed"),
    DEACTIVATED(403, "Account deactivated"),
    BANNED(403, "Banned from the room"),
    NOT_FOUND(404, "Not found"),
    METHOD_NOT_ALLOWED(405, "Method not allowed"),
    REQUEST_TIMEOUT(408, "Request timeout"),
    USERNAME_TAKEN(409, "Username taken"),
    ALREADY_SET_UP(409, "Already set up"),
    IDENTITY_TAKEN(409, "Identity linked to another account"),
    ONLY_WAY_IN(409, "Last sign-in method"),
    LAST_ADMIN(409, "Last administrator"),
    CHANGED(409, "Edit conflict"),
    DELETED(409, "Deleted"),
    SENT(409, "Already sent"),
    CLOSED(409, "Closed"),
    HAS_RESPONSES(409, "Message has responses"),
    ALREADY_VOTED(409, "Already voted"),
    TAKEN(409, "Taken"),
    MANAGED(409, "Managed by a directory"),
    NOT_CONFIGURED(409, "Not configured"),
    SYNC_RUNNING(409, "A sync is running"),
    CALL_FULL(409, "Call full"),
    OTHER_OFFSET(409, "Upload offset mismatch"),
    OFFSET_MISMATCH(409, "Stream offset mismatch"),
    OTHER_VERSION(412, "Unsupported tus version"),
    TOO_LARGE(413, "Too large"),
    OVER_QUOTA(413, "Storage quota exceeded"),
    OTHER_TYPE(415, "Unsupported media type"),
    RANGE_NOT_SATISFIABLE(416, "Range not satisfiable"),
    INVALID(422, "Invalid request"),
    UNKNOWN_REV(422, "Unknown revision"),
    COMMON_PASSWORD(422, "Password too common"),
    BLOCKED_WORD(422, "Blocked word"),
    RATE_LIMITED(429, "Rate limit exceeded"),
    INTERNAL(500, "Internal server error"),
    BOT_FAILED(502, "Bot request failed"),
    BUSY(503, "Service unavailable");

    private final int status;
    private final String title;

    Code(int status, String title) {
      this.status = status;
      this.title = title;
    }

    public int status() {
      return status;
    }

    String title() {
      return title;
    }

    public String wireName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final Code code;
  private final String detail;
  private final transient @Nullable Duration retryAfter;
  private final transient @Nullable Message message;
  private final @Nullable String ticket;
  private final transient @Nullable Quota quota;
  private @Nullable String policy;
  private @Nullable ErrorReason reason;

  private ApiException(Code code, String detail, @Nullable Duration retryAfter) {
    this(code, detail, retryAfter, null, null, null);
  }

  private ApiException(
      Code code,
      String detail,
      @Nullable Duration retryAfter,
      @Nullable Message message,
      @Nullable String ticket,
      @Nullable Quota quota) {
    super(code + ": " + detail, null, false, false);
    this.code = code;
    this.detail = detail;
    this.retryAfter = retryAfter;
    this.message = message;
    this.ticket = ticket;
    this.quota = quota;
  }

  public static ApiException of(Code code, String detail) {
    return new ApiException(code, detail, null);
  }

  /** The input is malformed or out of range. */
  public static ApiException invalid(String detail) {
    return new ApiException(Code.INVALID, detail, null);
  }

  public static ApiException notAllowed(String detail) {
    return new ApiException(Code.NOT_ALLOWED, detail, null);
  }

  /**
   * The resource does not exist or is not visible to the caller. The two cases are
   * indistinguishable by design.
   */
  public static ApiException notFound(String resource) {
    return new ApiException(Code.NOT_FOUND, "there is no such " + resource, null);
  }

  /** A path parameter is no positive number, so the path names no resource. */
  public static ApiException malformedId(String parameter) {
    return of(Code.NOT_FOUND, parameter + " in the path must be a positive decimal number.");
  }

  /**
   * The message was changed concurrently.
   *
   * @param message its current version; null for a caller without the read right
   */
  public static ApiException editConflict(@Nullable Message message) {
    return new ApiException(
        Code.CHANGED,
        "The message has changed since the revision that you sent.",
        null,
        message,
        null,
        null);
  }

  /**
   * The password is correct, but a two-factor code is also required.
   *
   * @param ticket the ticket with which to continue the sign-in
   */
  public static ApiException twoFactorRequired(String ticket) {
    return new ApiException(
        Code.SECOND_STEP_REQUIRED,
        "Two-factor authentication is required. Send a code from your authenticator app.",
        null,
        null,
        ticket,
        null);
  }

  /**
   * The sign-in policy rejects the request.
   *
   * @param policy the rule that applies
   * @param ticket the ticket with which to continue the sign-in, if any
   */
  public static ApiException byPolicy(
      Code code, String policy, String detail, @Nullable String ticket) {
    ApiException rejection = new ApiException(code, detail, null, null, ticket, null);
    rejection.policy = policy;
    return rejection;
  }

  /** A file exceeds the storage quota of the server or of its sender. */
  public static ApiException overQuota(String detail, Quota quota) {
    return new ApiException(Code.OVER_QUOTA, detail, null, null, null, quota);
  }

  public static ApiException diskFull(Duration retryAfter) {
    return busy(DiskSpace.FULL_MESSAGE, retryAfter).withReason(ErrorReason.DISK_FULL);
  }

  /** The blob store cannot be read at the moment. */
  public static ApiException filesUnavailable() {
    return busy(
        "File storage is temporarily unavailable. Try again later.", Duration.ofSeconds(10));
  }

  /** The caller's account was deleted after the token was issued. */
  public static ApiException userDeleted() {
    return of(Code.UNAUTHENTICATED, "The account for this token no longer exists.");
  }

  public static ApiException busy(String detail, Duration retryAfter) {
    return new ApiException(Code.BUSY, detail, retryAfter);
  }

  /** Returns 429 if the caller has used its own share, and otherwise 503. */
  public static ApiException of(OverloadException overload) {
    String detail = String.valueOf(overload.getMessage());
    return overload.reason() == OverloadException.Reason.OVER_SHARE
        ? rateLimited(detail, overload.retryAfter())
        : busy(detail, overload.retryAfter());
  }

  public static ApiException rateLimited(Duration retryAfter) {
    return rateLimited("Too many requests. Try again later.", retryAfter);
  }

  public static ApiException rateLimited(String detail, Duration retryAfter) {
    return new ApiException(Code.RATE_LIMITED, detail, retryAfter);
  }

  /** Sets the reason, and returns this exception. */
  public ApiException withReason(@Nullable ErrorReason reason) {
    this.reason = reason;
    return this;
  }

  public @Nullable ErrorReason reason() {
    return reason;
  }

  public Code code() {
    return code;
  }

  /** Returns the message of an {@link #editConflict}. */
  public @Nullable Message conflictingMessage() {
    return message;
  }

  public String detail() {
    return detail;
  }

  public ApiResponse toResponse() {
    ApiResponse response =
        new ApiResponse(
            code.status(),
            new ProblemDetails(
                "about:blank",
                code.status(),
                code.title(),
                detail,
                code.wireName(),
                reason == null ? null : reason.wireName(),
                message,
                ticket,
                policy,
                quota));
    if (code.status() == 401) {
      response = response.withHeader("WWW-Authenticate", "Bearer");
    }
    if (retryAfter != null) {
      long seconds = Math.max(1, Math.ceilDiv(retryAfter.toMillis(), 1000L));
      response = response.withHeader("Retry-After", Long.toString(seconds));
    }
    return response;
  }

  /** The response body. */
  public record ProblemDetails(
      String type,
      int status,
      String title,
      String detail,
      String code,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String reason,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Message message,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String ticket,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String policy,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Quota quota) {}

  /**
   * The exceeded quota.
   *
   * @param of {@code server} or {@code person}
   * @param bytes the size of the quota
   * @param left the remaining bytes
   */
  public record Quota(String of, long bytes, long left) {}
}
