package io.kodama.client.http;

import io.kodama.client.frame.Post;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Indicates that the server rejected a request with an RFC 9457 problem document, or returned an
 * unexpected response.
 */
public final class ProblemException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final int status;
  private final String code;
  private final String detail;
  private final @Nullable String reason;
  private final @Nullable Duration retryAfter;
  private final transient @Nullable Post present;

  public ProblemException(int status, String code, String detail, @Nullable Duration retryAfter) {
    this(status, code, detail, retryAfter, null, null);
  }

  ProblemException(
      int status,
      String code,
      String detail,
      @Nullable Duration retryAfter,
      @Nullable Post present,
      @Nullable String reason) {
    super(status + " " + code + ": " + detail);
    this.status = status;
    this.code = code;
    this.reason = reason;
    this.detail = detail;
    this.retryAfter = retryAfter;
    this.present = present;
  }

  /** Returns the HTTP status code. */
  public int status() {
    return status;
  }

  /**
   * Returns the stable error code, or an empty string if the response was not a problem document.
   */
  public String code() {
    return code;
  }

  /**
   * Returns what distinguishes this error from others with its code, such as {@code archived}, or
   * null.
   */
  public @Nullable String reason() {
    return reason;
  }

  public String detail() {
    return detail;
  }

  /** Returns how long to wait before retrying, for status 429 and 503. */
  public @Nullable Duration retryAfter() {
    return retryAfter;
  }

  /** Returns the current message after an edit conflict, otherwise null. */
  public @Nullable Post present() {
    return present;
  }
}
