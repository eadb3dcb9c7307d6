package io.kodama.feature.notifications.push.fcm;

import static io.kodama.platform.runtime.Json.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.outbound.PushOutcome;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;

/**
 * Interprets an FCM response. Sources: <a
 * href="https://firebase.google.com/docs/cloud-messaging/error-codes">error codes</a>, <a
 * href="https://firebase.google.com/docs/cloud-messaging/scale-fcm">retries</a>, <a
 * href="https://firebase.google.com/docs/cloud-messaging/manage-tokens">invalid tokens</a>.
 *
 * @param code the FCM error code; empty if the response came from a proxy or gateway in front of
 *     FCM
 */
record FcmResponse(HttpResponse<String> response, String code, String message) {

  private static final Duration RATE_LIMIT_DELAY = Duration.ofMinutes(1);
  private static final Duration SERVER_ERROR_DELAY = Duration.ofSeconds(10);

  /**
   * This text is the only way to distinguish an invalid registration token from an error in the
   * request.
   */
  private static final String INVALID_TOKEN_MESSAGE = "registration token is not a valid";

  private static final String PROJECT_REMEDY =
      "push.fcm-key-file must belong to the Firebase project that the app is built with";
  private static final String ROLE_REMEDY =
      "the service account in push.fcm-key-file needs the role Firebase Cloud Messaging API Admin"
          + " in a project where that API is enabled";
  private static final String THIRD_PARTY_REMEDY =
      "the Firebase project has no valid APNs or Web Push credentials, which this device requires";

  static FcmResponse of(HttpResponse<String> response) {
    JsonNode error = error(response.body());
    String code = "";
    for (JsonNode detail : error.path("details")) {
      code = detail.path("errorCode").asText(code);
    }
    return new FcmResponse(response, code, error.path("message").asText());
  }

  private static JsonNode error(String body) {
    try {
      return JSON.readTree(body).path("error");
    } catch (JsonProcessingException e) {
      return JSON.createObjectNode(); // for example, a proxy's error page
    }
  }

  /**
   * Returns true if the server's access token was rejected, as opposed to Google's credentials for
   * a third-party service.
   */
  boolean isTokenRejected() {
    return response.statusCode() == 401 && !code.equals("THIRD_PARTY_AUTH_ERROR");
  }

  PushOutcome outcome(Instant now) {
    String description = BoundedHttpClient.describe(response);
    return switch (response.statusCode()) {
      case 400 ->
          message.contains(INVALID_TOKEN_MESSAGE)
              ? new PushOutcome.Gone(description)
              : new PushOutcome.Rejected(description);
      case 401 ->
          isTokenRejected()
              ? new PushOutcome.RetryLater(description, null)
              : new PushOutcome.AddressMismatch(description, THIRD_PARTY_REMEDY);
      case 403 ->
          code.equals("SENDER_ID_MISMATCH")
              ? new PushOutcome.AddressMismatch(description, PROJECT_REMEDY)
              : new PushOutcome.Misconfigured(description, ROLE_REMEDY);
      case 404 ->
          code.equals("UNREGISTERED")
              ? new PushOutcome.Gone(description)
              : new PushOutcome.Misconfigured(description, PROJECT_REMEDY);
      default ->
          BoundedHttpClient.outcome(response, now) instanceof PushOutcome.RetryLater later
              ? later.withInitialDelay(
                  response.statusCode() == 429 ? RATE_LIMIT_DELAY : SERVER_ERROR_DELAY)
              : BoundedHttpClient.outcome(response, now);
    };
  }
}
