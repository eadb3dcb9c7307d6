package io.kodama.feature.notifications.push.webpush;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.feature.notifications.push.http.Samples;
import io.kodama.feature.notifications.push.http.StandIn;
import io.kodama.feature.notifications.push.http.StandIn.Request;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.platform.config.Network;
import io.kodama.platform.outbound.HttpService;
import io.kodama.platform.outbound.PushOutcome;
import io.kodama.platform.outbound.Reach;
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

  private static StandIn standIn;
  private static WebPushService service;
  private static final VapidKey KEY = VapidKey.parse(VapidKey.generate());

  private final Browser browser = new Browser();
  private final Subscription subscription;

  WebPushServiceIT() {
    subscription = browser.subscription(standIn.url() + "/push/abc?x=1");
  }

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    standIn = new StandIn(folder);
    service = service(standIn.client(), List.of(Network.parse("127.0.0.0/8")));
  }

  private static WebPushService service(HttpService http, List<Network> networks) {
    return new WebPushService(http, KEY, "mailto:push@example.com", networks, NOON);
  }

  @AfterAll
  static void stop() throws Exception {
    service.close();
    standIn.close();
  }

  private PushOutcome send() throws InterruptedException {
    return service.send(subscription, Samples.NOTIFICATION);
  }

  @Test
  void shouldSendWhatOnlyTheBrowserCanRead() throws Exception {
    standIn.willAnswer(201, "");

    assertThat(send()).isEqualTo(new PushOutcome.Accepted());

    Request request = standIn.take();
    assertThat(request.method()).isEqualTo("POST");
    assertThat(request.path()).isEqualTo("/push/abc?x=1");
    assertThat(request.header("ttl")).isEqualTo("7200");
    assertThat(request.header("urgency")).isEqualTo("high");
    assertThat(request.header("topic")).isEqualTo("room-5");
    assertThat(request.header("content-encoding")).isEqualTo("aes128gcm");
    assertThat(request.header("content-type")).isEqualTo("application/octet-stream");
    assertThat(request.header("authorization")).endsWith(", k=" + KEY.publicKey());
    assertThat(VapidKeyTest.verified(request.header("authorization")))
        .contains("\"aud\":\"" + standIn.url() + "\"", "\"sub\":\"mailto:push@example.com\"");
    assertThat(request.text()).doesNotContain("花見", "room");
    assertThat(browser.decrypt(request.body()))
        .isEqualTo(
            "{\"room_id\":\"5\",\"seq\":\"12\",\"count\":\"3\",\"title\":\"花見\","
                + "\"body\":\"3 new messages, Ann: on my way\",\"topic\":\"room-5\"}");
  }

  @Test
  void shouldTellApartWhatCanBeMendedByWaiting() throws Exception {
    standIn.willAnswer(410, "push subscription has unsubscribed or expired");
    assertThat(send()).isInstanceOf(PushOutcome.Gone.class);
    standIn.willAnswer(404, "");
    assertThat(send()).isInstanceOf(PushOutcome.Gone.class);
    standIn.willAnswer(413, "");
    assertThat(send()).isInstanceOf(PushOutcome.Refused.class);
    standIn.willAnswer(403, "{\"reason\":\"BadJwtToken\"}");
    assertThat(send()).isInstanceOf(PushOutcome.Foreign.class);
    standIn.willAnswer(429, "slow down", "Retry-After", "120");
    assertThat(send()).isEqualTo(new PushOutcome.Later("429 slow down", Duration.ofMinutes(2)));
    standIn.willAnswer(503, "", "Retry-After", "Fri, 1 May 2026 12:00:30 GMT");
    assertThat(send()).isEqualTo(new PushOutcome.Later("503 ", Duration.ofSeconds(30)));
    standIn.willAnswer(500, "oops", "Retry-After", "soon");
    assertThat(send()).isEqualTo(new PushOutcome.Later("500 oops", null));
    standIn.willHang();
    assertThat(send()).isInstanceOf(PushOutcome.Later.class);
    standIn.willAnswer(302, "", "Location", standIn.url() + "/elsewhere");
    assertThat(send()).isInstanceOf(PushOutcome.Refused.class);
    standIn.willAnswer(200, "x".repeat(100_000));
    assertThat(send()).isInstanceOf(PushOutcome.Later.class);
    for (int i = 0; i < 10; i++) {
      assertThat(standIn.take().path()).isEqualTo("/push/abc?x=1");
    }
  }

  @Test
  void shouldNotCallMachinesBehindTheFirewall() throws Exception {
    try (WebPushService strict = service(standIn.client(), List.of())) {
      assertThat(strict.send(subscription, Samples.NOTIFICATION))
          .isInstanceOf(PushOutcome.Foreign.class);
      assertThat(standIn.waiting()).isZero();
    }
    Reach reach = new Reach(List.of(Network.parse("10.1.0.0/16")));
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
      assertThat(reach.allows(URI.create(url))).as(url).isFalse();
    }
    for (String url : List.of("https://8.8.8.8/", "https://[2a00:1450::1]/", "http://10.1.2.3/")) {
      assertThat(reach.allows(URI.create(url))).as(url).isTrue();
    }
  }
}
