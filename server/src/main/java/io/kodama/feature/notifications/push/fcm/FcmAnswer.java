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
 * What Google says, and what follows from it. Sources: <a
 * href="https://firebase.google.com/docs/cloud-messaging/error-codes">error codes</a>, <a
 * href="https://firebase.google.com/docs/cloud-messaging/scale-fcm">waiting</a>, <a
 * href="https://firebase.google.com/docs/cloud-messaging/manage-tokens">which tokens are gone</a>.
 *
 * @param code FCM's own; empty when the answer is of somebody before it
 */
record FcmAnswer(HttpResponse<String> response, String code, String message) {

  private static final ObjectMapper JSON = new ObjectMapper();

  private static final Duration AFTER_TOO_MANY = Duration.ofMinutes(1);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

  /** The only way to tell a token that never was one from a fault in what we send. */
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
      return JSON.createObjectNode(); // a proxy's page, say
    }
  }

  /** Our token is not taken; not one that Google would need for somebody else. */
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
