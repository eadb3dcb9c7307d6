package io.kodama.feature.slack.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.rest.ApiException;
import io.kodama.platform.http.ErrorReason;
import io.kodama.platform.slack.BlockKitValidator;

/** A rejected call, returned as HTTP 200 with {@code "ok": false}. It has no stack trace. */
public final class SlackException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ObjectNode body;

  /**
   * @param error Slack's error code, such as {@code channel_not_found}
   */
  public SlackException(String error) {
    super(error, null, false, false);
    body = SlackJson.object().put("ok", false).put("error", error);
  }

  /**
   * @param detail an explanation, which the SDKs log
   */
  public SlackException(String error, String detail) {
    this(error);
    body.putObject("response_metadata").putArray("messages").add("[ERROR] " + detail);
  }

  public static SlackException invalidArguments(String detail) {
    return new SlackException("invalid_arguments", detail);
  }

  static SlackException missingScope(String least, String needed, String provided) {
    var missing =
        new SlackException(
            "missing_scope", "An administrator must grant this bot the %s right.".formatted(least));
    missing.body.put("needed", needed).put("provided", provided);
    return missing;
  }

  /** Lists the violations both in {@code errors} and in the metadata, as Slack does. */
  public static SlackException of(BlockKitValidator.Rejection rejection) {
    var invalid = new SlackException(rejection.error());
    for (String problem : rejection.problems()) {
      invalid.body.withArrayProperty("errors").add(problem);
      invalid.body.withArray("/response_metadata/messages").add("[ERROR] " + problem);
    }
    return invalid;
  }

  /** Translates an error of Kodama's services. */
  public static SlackException of(ApiException problem) {
    return of(problem.code(), problem.detail());
  }

  public static SlackException of(ApiException.Code code, String detail) {
    String error =
        switch (code) {
          case UNAUTHENTICATED, TOKEN_EXPIRED -> "invalid_auth";
          case NOT_ALLOWED, BANNED, BLOCKED_WORD -> "restricted_action";
          case NOT_FOUND -> notFound(detail.substring(detail.lastIndexOf(' ') + 1));
          case HAS_RESPONSES -> "cant_update_message";
          case DELETED -> "message_not_found";
          case INVALID -> "invalid_arguments";
          case TOO_LARGE -> "request_too_large";
          case OVER_QUOTA -> "storage_limit_reached";
          case RATE_LIMITED -> "ratelimited";
          case BUSY -> "service_unavailable";
          case INTERNAL -> "internal_error";
          default -> code.wireName();
        };
    return new SlackException(error, detail);
  }

  /** Gives a broken room rule its own Slack error, if it has one. Other errors are unchanged. */
  public static RuntimeException translateRule(ApiException problem) {
    if (problem.reason() == ErrorReason.ARCHIVED) {
      return new SlackException("is_archived");
    }
    return problem.reason() == ErrorReason.DIRECT_ROOM
        ? new SlackException("method_not_supported_for_channel_type")
        : problem;
  }

  private static String notFound(String resource) {
    return switch (resource) {
      case "room" -> "channel_not_found";
      case "user", "message", "file" -> resource + "_not_found";
      case "call" -> "unknown_method";
      default -> "not_found";
    };
  }

  public String error() {
    return body.path("error").asText();
  }

  public ObjectNode toJson() {
    return body.deepCopy();
  }
}
