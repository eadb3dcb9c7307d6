package io.kodama.feature.notifications.push.apns;

import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.outbound.PushOutcome;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Interprets an APNs response. Only status 410 means that a device is gone; {@code BadDeviceToken}
 * is also returned for a wrong {@code push.apns-url}. Source: <a
 * href="https://developer.apple.com/documentation/usernotifications/handling-notification-responses-from-apns">responses</a>.
 *
 * @param reason Apple's error code; empty if there is none
 * @param since when Apple detected that the device is gone; null if not reported
 */
record ApnsResponse(HttpResponse<String> response, String reason, @Nullable Instant since) {

  /** The retry delay after an APNs server error. */
  private static final Duration SERVER_ERROR_DELAY = Duration.ofMinutes(15);

  private static final Duration RATE_LIMIT_DELAY = Duration.ofMinutes(1);

  private static final String ENVIRONMENT_REMEDY =
      "push.apns-url and push.apns-topic must match the app's build: apps run from Xcode use"
          + " https://api.sandbox.push.apple.com, others https://api.push.apple.com";
  private static final String TOPIC_REMEDY =
      "push.apns-topic must be the app's bundle ID, and the key in push.apns-key-file must be"
          + " authorized for it";
  private static final String KEY_REMEDY =
      "push.apns-key-id and push.apns-team-id must match the key in push.apns-key-file, and the key"
          + " must be enabled for the environment of push.apns-url";

  private static final Pattern REASON = Pattern.compile("\"reason\"\\s*:\\s*\"(\\w+)\"");
  private static final Pattern TIMESTAMP = Pattern.compile("\"timestamp\"\\s*:\\s*(\\d{1,15})\\b");

  static ApnsResponse of(HttpResponse<String> response) {
    Matcher reason = REASON.matcher(response.body());
    Matcher since = TIMESTAMP.matcher(response.body());
    return new ApnsResponse(
        response,
        reason.find() ? reason.group(1) : "",
        since.find() ? Instant.ofEpochMilli(Long.parseLong(since.group(1))) : null);
  }

  /** Returns true if the provider token has expired by Apple's clock. */
  boolean isTokenExpired() {
    return reason.equals("ExpiredProviderToken");
  }

  PushOutcome outcome(Instant now) {
    String description = BoundedHttpClient.describe(response);
    return switch (reason) {
      case "BadDeviceToken", "DeviceTokenNotForTopic" ->
          new PushOutcome.AddressMismatch(description, ENVIRONMENT_REMEDY);
      case "BadTopic", "MissingTopic", "TopicDisallowed" ->
          new PushOutcome.Misconfigured(description, TOPIC_REMEDY);
      case "InvalidProviderToken",
          "MissingProviderToken",
          "UnrelatedKeyIdInToken",
          "BadEnvironmentKeyIdInToken" ->
          new PushOutcome.Misconfigured(description, KEY_REMEDY);
      case "TooManyRequests" -> new PushOutcome.DeviceRateLimited(description, RATE_LIMIT_DELAY);
      case "ExpiredProviderToken", "TooManyProviderTokenUpdates", "IdleTimeout" ->
          new PushOutcome.RetryLater(description, null);
      default -> byStatus(description, now);
    };
  }

  private PushOutcome byStatus(String description, Instant now) {
    if (response.statusCode() == 410) {
      return new PushOutcome.Gone(description, since);
    }
    if (response.statusCode() == 404) {
      return new PushOutcome.Rejected(description); // the path is wrong; the device may still exist
    }
    PushOutcome outcome = BoundedHttpClient.outcome(response, now);
    return outcome instanceof PushOutcome.RetryLater later && response.statusCode() >= 500
        ? later.withInitialDelay(SERVER_ERROR_DELAY)
        : outcome;
  }
}
