package io.kodama.feature.notifications.push.fcm;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.platform.outbound.HttpService;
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
record FcmAnswer(HttpResponse<String> response, String code, String message) {

  private static final ObjectMapper JSON = new ObjectMapper();

  private static final Duration AFTER_TOO_MANY = Duration.ofMinutes(1);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

  /**
   * This text is the only way to distinguish an invalid registration token from an error in the
   * request.
   */
  private static final String NO_TOKEN = "registration token is not a valid";

  private static final String PROJECT =
      "push.fcm-key-file must be of the Firebase project that the app is built with";
  private static final String ROLE =
      "the service account of push.fcm-key-file needs the role Firebase Cloud Messaging API Admin"
          + " in a project where that API is enabled";
  private static final String THIRD_PARTY =
      "the Firebase project has no valid key for Apple's service or for browsers, which this device"
          + " is reached through";

  static FcmAnswer of(HttpResponse<String> response) {
    JsonNode error = error(response.body());
    String code = "";
    for (JsonNode detail : error.path("details")) {
      code = detail.path("errorCode").asText(code);
    }
    return new FcmAnswer(response, code, error.path("message").asText());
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
  boolean wantsNewToken() {
    return response.statusCode() == 401 && !code.equals("THIRD_PARTY_AUTH_ERROR");
  }

  PushOutcome outcome(Instant now) {
    String why = HttpService.why(response);
    return switch (response.statusCode()) {
      case 400 ->
          message.contains(NO_TOKEN) ? new PushOutcome.Gone(why) : new PushOutcome.Refused(why);
      case 401 ->
          wantsNewToken()
              ? new PushOutcome.Later(why, null)
              : new PushOutcome.Foreign(why, THIRD_PARTY);
      case 403 ->
          code.equals("SENDER_ID_MISMATCH")
              ? new PushOutcome.Foreign(why, PROJECT)
              : new PushOutcome.Misconfigured(why, ROLE);
      case 404 ->
          code.equals("UNREGISTERED")
              ? new PushOutcome.Gone(why)
              : new PushOutcome.Misconfigured(why, PROJECT);
      default ->
          HttpService.outcome(response, now) instanceof PushOutcome.Later later
              ? later.withFirst(response.statusCode() == 429 ? AFTER_TOO_MANY : AFTER_FAILURE)
              : HttpService.outcome(response, now);
    };
  }
}
