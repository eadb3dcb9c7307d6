package io.kodama.feature.notifications.push.webpush;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.feature.notifications.push.http.FakePushServer;
import io.kodama.feature.notifications.push.http.FakePushServer.Request;
import io.kodama.feature.notifications.push.http.SampleNotifications;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.platform.config.IpNetwork;
import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.outbound.EgressPolicy;
import io.kodama.platform.outbound.PushOutcome;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests against a push service and a browser that implement only the standards. */
class WebPushServiceIT {

  private static final InstantSource NOON =
      InstantSource.fixed(Instant.parse("2026-05-01T12:00:00Z"));

  private static FakePushServer pushServer;
  private static WebPushService service;
  private static final VapidKey KEY = VapidKey.parse(VapidKey.generate());

  private final FakeWebPushClient browser = new FakeWebPushClient();
  private final Subscription subscription;

  WebPushServiceIT() {
    subscription = browser.subscription(pushServer.url() + "/push/abc?x=1");
  }

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    pushServer = new FakePushServer(folder);
    service = service(pushServer.client(), List.of(IpNetwork.parse("127.0.0.0/8")));
  }

  private static WebPushService service(BoundedHttpClient http, List<IpNetwork> networks) {
    return new WebPushService(http, KEY, "mailto:push@example.com", networks, NOON);
  }

  @AfterAll
  static void stop() throws Exception {
    service.close();
    pushServer.close();
  }

  private PushOutcome send() throws InterruptedException {
    return service.send(subscription, SampleNotifications.NOTIFICATION);
  }

  @Test
  void shouldSendPayloadEncryptedForBrowser() throws Exception {
    pushServer.willRespond(201, "");

    assertThat(send()).isEqualTo(new PushOutcome.Accepted());

    Request request = pushServer.take();
    assertThat(request.method()).isEqualTo("POST");
    assertThat(request.path()).isEqualTo("/push/abc?x=1");
    assertThat(request.header("ttl")).isEqualTo("7200");
    assertThat(request.header("urgency")).isEqualTo("high");
    assertThat(request.header("topic")).isEqualTo("room-5");
    assertThat(request.header("content-encoding")).isEqualTo("aes128gcm");
    assertThat(request.header("content-type")).isEqualTo("application/octet-stream");
    assertThat(request.header("authorization")).endsWith(", k=" + KEY.publicKey());
    assertThat(VapidKeyTest.verifiedClaims(request.header("authorization")))
        .contains("\"aud\":\"" + pushServer.url() + "\"", "\"sub\":\"mailto:push@example.com\"");
    assertThat(request.text()).doesNotContain("花見", "room");
    assertThat(browser.decrypt(request.body()))
        .isEqualTo(
            "{\"room_id\":\"5\",\"seq\":\"12\",\"count\":\"3\",\"title\":\"花見\","
                + "\"body\":\"3 new messages, Ann: on my way\",\"topic\":\"room-5\",\"user_id\":\"7\"}");
  }

  @Test
  void shouldDistinguishRetryableFromPermanentFailures() throws Exception {
    pushServer.willRespond(410, "push subscription has unsubscribed or expired");
    assertThat(send()).isInstanceOf(PushOutcome.Gone.class);
    pushServer.willRespond(404, "");
    assertThat(send()).isInstanceOf(PushOutcome.Gone.class);
    pushServer.willRespond(413, "");
    assertThat(send()).isInstanceOf(PushOutcome.Rejected.class);
    pushServer.willRespond(403, "{\"reason\":\"BadJwtToken\"}");
    assertThat(send()).isInstanceOf(PushOutcome.AddressMismatch.class);
    pushServer.willRespond(429, "slow down", "Retry-After", "120");
    assertThat(send())
        .isEqualTo(new PushOutcome.RetryLater("429 slow down", Duration.ofMinutes(2)));
    pushServer.willRespond(503, "", "Retry-After", "Fri, 1 May 2026 12:00:30 GMT");
    assertThat(send()).isEqualTo(new PushOutcome.RetryLater("503 ", Duration.ofSeconds(30)));
    pushServer.willRespond(500, "oops", "Retry-After", "soon");
    assertThat(send()).isEqualTo(new PushOutcome.RetryLater("500 oops", null));
    pushServer.willHang();
    assertThat(send()).isInstanceOf(PushOutcome.RetryLater.class);
    pushServer.willRespond(302, "", "Location", pushServer.url() + "/elsewhere");
    assertThat(send()).isInstanceOf(PushOutcome.Rejected.class);
    pushServer.willRespond(200, "x".repeat(100_000));
    assertThat(send()).isInstanceOf(PushOutcome.RetryLater.class);
    for (int i = 0; i < 10; i++) {
      assertThat(pushServer.take().path()).isEqualTo("/push/abc?x=1");
    }
  }

  @Test
  void shouldBlockPrivateNetworks() throws Exception {
    try (WebPushService strict = service(pushServer.client(), List.of())) {
      assertThat(strict.send(subscription, SampleNotifications.NOTIFICATION))
          .isInstanceOf(PushOutcome.AddressMismatch.class);
      assertThat(pushServer.requestCount()).isZero();
    }
    EgressPolicy egressPolicy = new EgressPolicy(List.of(IpNetwork.parse("10.1.0.0/16")));
    for (String url :
        List.of(
            "https://127.0.0.1/",
            "https://localhost/",
            "https://10.0.0.1/",
            "https://169.254.169.254/latest/meta-data",
            "https://192.168.1.1:8443/",
            "https://100.64.0.1/",
            "https://0.0.0.0/",
            "https://[::1]/",
            "https://[::ffff:10.0.0.1]/",
            "https://[fd00::1]/",
            "https://[2002:a00:1::]/",
            "http://8.8.8.8/")) {
      assertThat(egressPolicy.allows(URI.create(url))).as(url).isFalse();
    }
    for (String url : List.of("https://8.8.8.8/", "https://[2a00:1450::1]/", "http://10.1.2.3/")) {
      assertThat(egressPolicy.allows(URI.create(url))).as(url).isTrue();
    }
  }
}
