package io.kodama.feature.notifications.push.apns;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.feature.notifications.push.PushConfig.Apns;
import io.kodama.feature.notifications.push.http.FakePushServer;
import io.kodama.feature.notifications.push.http.FakePushServer.Request;
import io.kodama.feature.notifications.push.http.SampleNotifications;
import io.kodama.feature.notifications.push.http.TestJwts;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.model.PushKind;
import io.kodama.platform.outbound.PushOutcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApnsServiceIT {

  private static final Instant NOON = Instant.parse("2026-05-01T12:00:00Z");
  private static final Subscription IPHONE =
      new Subscription(PushKind.APNS, "00fc13adff785122", null, null, "ja");

  private static FakePushServer pushServer;
  private static KeyPair keys;
  private static Path keyFile;

  private final AtomicReference<Instant> clock = new AtomicReference<>(NOON);
  private ApnsService service;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    keys = generator.generateKeyPair();
    keyFile = Files.writeString(folder.resolve("key.p8"), TestJwts.pem(keys));
    pushServer = new FakePushServer(folder);
  }

  @AfterAll
  static void stop() {
    pushServer.close();
  }

  @BeforeEach
  void open() throws Exception {
    pushServer.reset();
    service =
        new ApnsService(
            pushServer.client(),
            new Apns(keyFile, "ABC123DEFG", "DEF123GHIJ", "com.example.kodama", pushServer.url()),
            clock::get);
  }

  @AfterEach
  void close() {
    service.close();
  }

  private String bearer() throws InterruptedException {
    return pushServer.take().header("authorization").substring("bearer ".length());
  }

  @Test
  void shouldSendOverHttp2WithProviderToken() throws Exception {
    assertThat(service.send(IPHONE, SampleNotifications.NOTIFICATION))
        .isEqualTo(new PushOutcome.Accepted());

    Request request = pushServer.take();
    assertThat(request.version()).isEqualTo("HTTP_2");
    assertThat(request.method()).isEqualTo("POST");
    assertThat(request.path()).isEqualTo("/3/device/00fc13adff785122");
    assertThat(request.header("apns-topic")).isEqualTo("com.example.kodama");
    assertThat(request.header("apns-push-type")).isEqualTo("alert");
    assertThat(request.header("apns-priority")).isEqualTo("10");
    assertThat(request.header("apns-expiration"))
        .isEqualTo(Long.toString(NOON.plus(Duration.ofHours(2)).getEpochSecond()));
    assertThat(request.header("apns-collapse-id")).isEqualTo("room-5");
    TestJwts.VerifiedJwt token =
        TestJwts.verify(
            request.header("authorization").substring("bearer ".length()), keys.getPublic());
    assertThat(token.header())
        .isEqualTo(TestJwts.json("{\"alg\":\"ES256\",\"kid\":\"ABC123DEFG\"}"));
    assertThat(token.claims())
        .isEqualTo(TestJwts.json("{\"iss\":\"DEF123GHIJ\",\"iat\":" + NOON.getEpochSecond() + "}"));
    assertThat(request.text())
        .isEqualTo(
            "{\"aps\":{\"alert\":{\"title\":\"花見\",\"body\":\"3 new messages, Ann: on my way\"},"
                + "\"sound\":\"default\",\"thread-id\":\"room-5\"},"
                + "\"room_id\":\"5\",\"seq\":\"12\",\"count\":\"3\"}");
  }

  @Test
  void shouldReplaceRingWithoutSound() throws Exception {
    service.send(IPHONE, SampleNotifications.RING);
    service.send(IPHONE, SampleNotifications.RING_STOP);

    Request ring = pushServer.take();
    Request stop = pushServer.take();
    assertThat(ring.text()).contains("sound", "time-sensitive", "\"category\":\"call\"");
    assertThat(stop.text()).contains("passive").doesNotContain("sound", "category");
    assertThat(stop.header("apns-collapse-id")).isEqualTo(ring.header("apns-collapse-id"));
  }

  @Test
  void shouldIncludeSummaryOfOtherRooms() throws Exception {
    service.send(IPHONE, SampleNotifications.LARGEST);

    Request request = pushServer.take();
    assertThat(request.text()).contains("\"subtitle\":\"50件の会話に新着メッセージ計5000件\",");
    assertThat(request.body()).hasSizeLessThan(SampleNotifications.MAX_PAYLOAD_BYTES);
    assertThat(request.header("apns-collapse-id")).hasSizeLessThan(64);
  }

  @Test
  void shouldReuseProviderTokenForFortyMinutes() throws Exception {
    service.send(IPHONE, SampleNotifications.NOTIFICATION);
    clock.set(NOON.plus(Duration.ofMinutes(39)));
    service.send(IPHONE, SampleNotifications.NOTIFICATION);
    clock.set(NOON.plus(Duration.ofMinutes(41)));
    service.send(IPHONE, SampleNotifications.NOTIFICATION);

    String first = bearer();
    assertThat(bearer()).isEqualTo(first);
    assertThat(bearer()).isNotEqualTo(first);
  }

  private PushOutcome outcomeOf(int status, String body) throws InterruptedException {
    pushServer.willRespond(status, body);
    return service.send(IPHONE, SampleNotifications.NOTIFICATION);
  }

  @Test
  void shouldReturnGoneOnlyForUnregisteredOrExpiredToken() throws Exception {
    assertThat(outcomeOf(410, "{\"reason\":\"Unregistered\",\"timestamp\":1777636800000}"))
        .isInstanceOfSatisfying(
            PushOutcome.Gone.class, gone -> assertThat(gone.since()).isEqualTo(NOON));
    assertThat(outcomeOf(410, "{\"reason\":\"ExpiredToken\"}"))
        .isInstanceOf(PushOutcome.Gone.class);
    for (String reason : List.of("BadDeviceToken", "DeviceTokenNotForTopic")) {
      assertThat(outcomeOf(400, "{\"reason\":\"" + reason + "\"}"))
          .isInstanceOfSatisfying(
              PushOutcome.AddressMismatch.class,
              foreign -> assertThat(foreign.remedy()).contains("push.apns-url", "push.apns-topic"));
    }
    assertThat(outcomeOf(400, "{\"reason\":\"BadTopic\"}"))
        .isInstanceOf(PushOutcome.Misconfigured.class);
    assertThat(outcomeOf(403, "{\"reason\":\"InvalidProviderToken\"}"))
        .isInstanceOf(PushOutcome.Misconfigured.class);
    assertThat(outcomeOf(413, "{\"reason\":\"PayloadTooLarge\"}"))
        .isInstanceOf(PushOutcome.Rejected.class);
    assertThat(outcomeOf(404, "{\"reason\":\"BadPath\"}")).isInstanceOf(PushOutcome.Rejected.class);
  }

  @Test
  void shouldBackOffAsApnsRequires() throws Exception {
    assertThat(outcomeOf(429, "{\"reason\":\"TooManyRequests\"}"))
        .isInstanceOf(PushOutcome.DeviceRateLimited.class);
    assertThat(outcomeOf(503, "{\"reason\":\"Shutdown\"}"))
        .isInstanceOfSatisfying(
            PushOutcome.RetryLater.class,
            later -> assertThat(later.first()).isEqualTo(Duration.ofMinutes(15)));
    pushServer.willHang();
    assertThat(service.send(IPHONE, SampleNotifications.NOTIFICATION))
        .isInstanceOf(PushOutcome.RetryLater.class);
  }

  @Test
  void shouldNotRenewRejectedTokenWithinTwentyMinutes() throws Exception {
    assertThat(outcomeOf(403, "{\"reason\":\"ExpiredProviderToken\"}"))
        .isInstanceOf(PushOutcome.RetryLater.class);
    clock.set(NOON.plus(Duration.ofMinutes(19)));
    service.send(IPHONE, SampleNotifications.NOTIFICATION);
    clock.set(NOON.plus(Duration.ofMinutes(20)));
    service.send(IPHONE, SampleNotifications.NOTIFICATION);

    String first = bearer();
    assertThat(bearer()).isEqualTo(first);
    assertThat(bearer()).isNotEqualTo(first);
  }
}
