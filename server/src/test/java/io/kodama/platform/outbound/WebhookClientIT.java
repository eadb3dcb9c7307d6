package io.kodama.platform.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.platform.config.IpNetwork;
import io.kodama.platform.outbound.WebhookClient.Result;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class WebhookClientIT {

  private static final byte[] BODY = "{\"a\":1}".getBytes(StandardCharsets.UTF_8);

  @AutoClose private final TestWebhookReceiver receiver = new TestWebhookReceiver();

  private Result post(Duration timeout) throws InterruptedException {
    EgressPolicy egressPolicy = new EgressPolicy(List.of(IpNetwork.parse("127.0.0.1")));
    try (var client =
        new WebhookClient(new BoundedHttpClient(timeout), egressPolicy, InstantSource.system())) {
      return client.post(receiver.url("/"), StandardWebhook.newSecret(), "1", BODY);
    }
  }

  /** With an upgrade offer, uvicorn with httptools drops the body. */
  @Test
  void shouldOfferNoUpgradeWithoutTls() throws Exception {
    assertThat(post(Duration.ofSeconds(60))).isInstanceOf(Result.Accepted.class);
    try (BoundedHttpClient push = new BoundedHttpClient(Duration.ofSeconds(60))) {
      push.call(
          StandardWebhook.request(URI.create(receiver.url("/")), BODY, "2", Instant.now(), BODY));
    }

    assertThat(receiver.requests("/"))
        .hasSize(2)
        .allSatisfy(
            request -> {
              assertThat(request.headers().keySet()).doesNotContain("Upgrade", "Http2-settings");
              assertThat(request.body()).hasToString("{\"a\":1}");
            });
  }

  @Test
  void shouldStopReadingAnEndlessResponse() throws Exception {
    receiver.handle(
        "/",
        call -> {
          call.sendResponseHeaders(200, 0);
          while (true) {
            call.getResponseBody().write(new byte[8192]);
          }
        });

    assertThat(post(Duration.ofSeconds(60)))
        .isInstanceOfSatisfying(
            Result.Failed.class, failed -> assertThat(failed.reason()).contains("65536"));
  }

  @Test
  void shouldTimeOutOnAResponseThatStalls() throws Exception {
    receiver.handle(
        "/",
        call -> {
          call.sendResponseHeaders(200, 0);
          call.getResponseBody().flush();
          receiver.awaitRelease();
        });

    assertThat(post(Duration.ofMillis(500))).isInstanceOf(Result.Failed.class);
  }
}
