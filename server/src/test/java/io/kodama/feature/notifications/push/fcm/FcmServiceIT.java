package io.kodama.feature.notifications.push.fcm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.feature.notifications.push.PushConfig.Fcm;
import io.kodama.feature.notifications.push.http.FakePushServer;
import io.kodama.feature.notifications.push.http.FakePushServer.Request;
import io.kodama.feature.notifications.push.http.SampleNotifications;
import io.kodama.feature.notifications.push.http.TestJwts;
import io.kodama.feature.notifications.store.DeviceStore.Payload;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.model.PushKind;
import io.kodama.platform.outbound.PushOutcome;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FcmServiceIT {

  private static final Instant NOON = Instant.parse("2026-05-01T12:00:00Z");
  private static final String TOKEN = "{\"access_token\":\"ya29.%s\",\"expires_in\":3599}";
  private static final String GRANT =
      "grant_type=urn:ietf:params:oauth:grant-type:jwt-bearer&assertion=";
  private static final Subscription ANDROID =
      new Subscription(PushKind.FCM, "fMEP0vJqS0:APA91bHqX", null, null, "en");

  private static FakePushServer pushServer;
  private static KeyPair keys;
  private static Path account;

  private FcmService service;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    keys = generator.generateKeyPair();
    pushServer = new FakePushServer(folder);
    account = folder.resolve("account.json");
    Files.write(
        account,
        new ObjectMapper()
            .writeValueAsBytes(
                Map.of(
                    "type", "service_account",
                    "project_id", "kodama-test",
                    "private_key_id", "k1",
                    "private_key", TestJwts.pem(keys),
                    "client_email", "push@kodama-test.example",
                    "token_uri", pushServer.url() + "/token")));
  }

  @AfterAll
  static void stop() {
    pushServer.close();
  }

  @BeforeEach
  void open() throws Exception {
    pushServer.reset();
    service =
        new FcmService(
            pushServer.client(), new Fcm(account, pushServer.url()), InstantSource.fixed(NOON));
  }

  @AfterEach
  void close() {
    service.close();
  }

  @Test
  void shouldFetchAccessTokenOnceAndSend() throws Exception {
    pushServer.willRespond(200, TOKEN.formatted("a"));
    pushServer.willRespond(200, "{\"name\":\"projects/kodama-test/messages/1\"}");

    assertThat(service.send(ANDROID, SampleNotifications.NOTIFICATION))
        .isEqualTo(new PushOutcome.Accepted());
    assertThat(service.send(ANDROID, SampleNotifications.NOTIFICATION))
        .isEqualTo(new PushOutcome.Accepted());

    Request grant = pushServer.take();
    assertThat(grant.path()).isEqualTo("/token");
    assertThat(grant.header("content-type")).isEqualTo("application/x-www-form-urlencoded");
    String form = URLDecoder.decode(grant.text(), StandardCharsets.UTF_8);
    assertThat(form).startsWith(GRANT);
    TestJwts.VerifiedJwt assertion =
        TestJwts.verify(form.substring(GRANT.length()), keys.getPublic());
    assertThat(assertion.header())
        .isEqualTo(TestJwts.json("{\"alg\":\"RS256\",\"typ\":\"JWT\",\"kid\":\"k1\"}"));
    assertThat(assertion.claims())
        .isEqualTo(
            TestJwts.json(
                ("{\"iss\":\"push@kodama-test.example\","
                        + "\"scope\":\"https://www.googleapis.com/auth/firebase.messaging\","
                        + "\"aud\":\"%s/token\",\"iat\":%d,\"exp\":%d}")
                    .formatted(
                        pushServer.url(), NOON.getEpochSecond(), NOON.getEpochSecond() + 3600)));
    for (int i = 0; i < 2; i++) {
      Request message = pushServer.take();
      assertThat(message.method()).isEqualTo("POST");
      assertThat(message.path()).isEqualTo("/v1/projects/kodama-test/messages:send");
      assertThat(message.header("authorization")).isEqualTo("Bearer ya29.a");
      assertThat(message.header("content-type")).isEqualTo("application/json");
      assertThat(message.text())
          .isEqualTo(
              "{\"message\":{\"token\":\"fMEP0vJqS0:APA91bHqX\",\"notification\":{\"title\":\"花見\",\"body\":\"3"
                  + " new messages, Ann: on my way\"},"
                  + "\"data\":{\"room_id\":\"5\",\"seq\":\"12\",\"count\":\"3\"},"
                  + "\"android\":{\"priority\":\"high\",\"ttl\":\"7200s\",\"collapse_key\":\"room-5\","
                  + "\"notification\":{\"tag\":\"room-5\"}}}}");
    }
  }

  @Test
  void shouldReplaceRingByTag() throws Exception {
    pushServer.willRespond(200, TOKEN.formatted("a"));
    service.send(ANDROID, SampleNotifications.RING);
    service.send(ANDROID, SampleNotifications.RING_STOP);

    pushServer.take();
    String tag = "\"tag\":\"call-0000000000000000009\"";
    assertThat(pushServer.take().text())
        .contains(tag, "\"kind\":\"call\",\"call_id\":\"9\"", "\"high\",\"ttl\":\"45s\"");
    assertThat(pushServer.take().text())
        .contains(tag, "\"kind\":\"call_stop\",\"call_id\":\"9\",\"reason\":\"answered\"");
  }

  @Test
  void shouldSendDataMessageForDataPayload() throws Exception {
    pushServer.willRespond(200, TOKEN.formatted("a"));
    Subscription app =
        new Subscription(PushKind.FCM, "fMEP0vJqS0:APA91bHqX", null, null, "en", Payload.DATA);

    service.send(app, SampleNotifications.NOTIFICATION);

    pushServer.take();
    assertThat(pushServer.take().text())
        .isEqualTo(
            "{\"message\":{\"token\":\"fMEP0vJqS0:APA91bHqX\","
                + "\"data\":{\"room_id\":\"5\",\"seq\":\"12\",\"count\":\"3\",\"title\":\"花見\","
                + "\"body\":\"3 new messages, Ann: on my way\",\"topic\":\"room-5\"},"
                + "\"android\":{\"priority\":\"high\",\"ttl\":\"7200s\"}}}");
  }

  @Test
  void shouldIncludeSummaryOfOtherRoomsInNotification() throws Exception {
    pushServer.willRespond(200, TOKEN.formatted("a"));

    service.send(ANDROID, SampleNotifications.LARGEST);

    pushServer.take();
    Request message = pushServer.take();
    assertThat(message.text()).contains("…\\n50件の会話に新着メッセージ計5000件\"}");
    assertThat(message.body()).hasSizeLessThan(SampleNotifications.MAX_PAYLOAD_BYTES);
  }

  @Test
  void shouldRefreshRejectedAccessToken() throws Exception {
    pushServer.willRespond(200, TOKEN.formatted("a"));
    pushServer.willRespond(
        401, "{\"error\":{\"code\":401,\"status\":\"UNAUTHENTICATED\",\"message\":\"…\"}}");
    pushServer.willRespond(200, TOKEN.formatted("b"));

    assertThat(service.send(ANDROID, SampleNotifications.NOTIFICATION))
        .isInstanceOf(PushOutcome.RetryLater.class);
    assertThat(service.send(ANDROID, SampleNotifications.NOTIFICATION))
        .isEqualTo(new PushOutcome.Accepted());

    pushServer.take();
    pushServer.take();
    pushServer.take();
    assertThat(pushServer.take().header("authorization")).isEqualTo("Bearer ya29.b");
  }

  @Test
  void shouldReturnGoneOnlyForInvalidRegistrationToken() throws Exception {
    pushServer.willRespond(200, TOKEN.formatted("a"));
    assertThat(outcomeOf(404, error(404, "NOT_FOUND", "UNREGISTERED")))
        .isInstanceOf(PushOutcome.Gone.class);
    assertThat(
            outcomeOf(
                400,
                "{\"error\":{\"code\":400,\"status\":\"INVALID_ARGUMENT\",\"message\":\"The"
                    + " registration token is not a valid FCM registration token\"}}"))
        .isInstanceOf(PushOutcome.Gone.class);
    assertThat(outcomeOf(400, error(400, "INVALID_ARGUMENT", "INVALID_ARGUMENT")))
        .isInstanceOf(PushOutcome.Rejected.class);
    assertThat(outcomeOf(403, error(403, "PERMISSION_DENIED", "SENDER_ID_MISMATCH")))
        .isInstanceOf(PushOutcome.AddressMismatch.class);
    assertThat(outcomeOf(401, error(401, "UNAUTHENTICATED", "THIRD_PARTY_AUTH_ERROR")))
        .isInstanceOf(PushOutcome.AddressMismatch.class);
    assertThat(outcomeOf(403, "{\"error\":{\"code\":403,\"status\":\"PERMISSION_DENIED\"}}"))
        .isInstanceOf(PushOutcome.Misconfigured.class);
    assertThat(outcomeOf(404, "<html>no such project</html>"))
        .isInstanceOf(PushOutcome.Misconfigured.class);
  }

  private PushOutcome outcomeOf(int status, String body) throws InterruptedException {
    pushServer.willRespond(status, body);
    return service.send(ANDROID, SampleNotifications.NOTIFICATION);
  }

  @Test
  void shouldBackOffAsFcmRequires() throws Exception {
    pushServer.willRespond(200, TOKEN.formatted("a"));
    pushServer.willRespond(
        429, error(429, "RESOURCE_EXHAUSTED", "QUOTA_EXCEEDED"), "Retry-After", "90");
    assertThat(service.send(ANDROID, SampleNotifications.NOTIFICATION))
        .isInstanceOfSatisfying(
            PushOutcome.RetryLater.class,
            later -> {
              assertThat(later.retryAfter()).isEqualTo(Duration.ofSeconds(90));
              assertThat(later.first()).isEqualTo(Duration.ofMinutes(1));
            });
    assertThat(outcomeOf(503, error(503, "UNAVAILABLE", "UNAVAILABLE")))
        .isInstanceOfSatisfying(
            PushOutcome.RetryLater.class,
            later -> assertThat(later.first()).isEqualTo(Duration.ofSeconds(10)));
    pushServer.willHang();
    assertThat(service.send(ANDROID, SampleNotifications.NOTIFICATION))
        .isInstanceOf(PushOutcome.RetryLater.class);
  }

  @Test
  void shouldReportRejectedKeyFile() throws Exception {
    assertThat(outcomeOf(400, "{\"error\":\"invalid_grant\"}"))
        .isInstanceOfSatisfying(
            PushOutcome.Misconfigured.class,
            wrong -> assertThat(wrong.remedy()).contains("push.fcm-key-file"));
  }

  private static String error(int code, String status, String detail) {
    return """
    {"error":{"code":%d,"message":"…","status":"%s","details":[{"@type":\
    "type.googleapis.com/google.firebase.fcm.v1.FcmError","errorCode":"%s"}]}}\
    """
        .formatted(code, status, detail);
  }

  @Test
  void shouldRejectInvalidServiceAccountFile(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("other.json"), "{\"project_id\":\"x\"}");

    assertThatThrownBy(() -> FcmServiceAccount.read(file))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("not a service account key in JSON format");
  }
}
