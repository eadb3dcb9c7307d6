package io.kodama.feature.notifications.push.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.feature.notifications.push.PushConfig.Webhook;
import io.kodama.feature.notifications.push.http.FakePushServer;
import io.kodama.feature.notifications.push.http.FakePushServer.Request;
import io.kodama.feature.notifications.push.http.SampleNotifications;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.model.PushKind;
import io.kodama.platform.outbound.PushOutcome;
import io.kodama.platform.outbound.StandardWebhook;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WebhookServiceIT {

  private static final String SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

  /** The test vector of the Standard Webhooks libraries. */
  @Test
  void shouldMatchStandardWebhooksTestVector() {
    assertThat(
            StandardWebhook.signature(
                StandardWebhook.key(SECRET),
                "msg_p5jXN8AQM9LWM0D4loKWxJek",
                "1614265330",
                "{\"test\": 2432232314}".getBytes(StandardCharsets.UTF_8)))
        .isEqualTo("v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
  }

  @Test
  void shouldPostToConfiguredUrl(@TempDir Path folder) throws Exception {
    Subscription subscription = new Subscription(PushKind.WEBHOOK, "pager-17", null, null, "en");
    try (FakePushServer pushServer = new FakePushServer(folder);
        WebhookPushService service =
            new WebhookPushService(
                pushServer.client(),
                new Webhook(pushServer.url() + "/hook", SECRET),
                InstantSource.fixed(Instant.ofEpochSecond(1614265330)))) {

      assertThat(service.send(subscription, SampleNotifications.NOTIFICATION))
          .isEqualTo(new PushOutcome.Accepted());

      Request request = pushServer.take();
      assertThat(request.method() + " " + request.path()).isEqualTo("POST /hook");
      assertThat(request.header("content-type")).isEqualTo("application/json");
      assertThat(request.header("webhook-id")).isEqualTo("5-7-phone-12");
      assertThat(request.header("webhook-timestamp")).isEqualTo("1614265330");
      assertThat(request.header("webhook-signature"))
          .isEqualTo(
              StandardWebhook.signature(
                  StandardWebhook.key(SECRET), "5-7-phone-12", "1614265330", request.body()));
      assertThat(request.text())
          .isEqualTo(
              "{\"token\":\"pager-17\",\"user_id\":\"7\",\"device_id\":\"phone\",\"room_id\":\"5\","
                  + "\"seq\":\"12\",\"count\":\"3\",\"title\":\"花見\","
                  + "\"body\":\"3 new messages, Ann: on my way\",\"topic\":\"room-5\","
                  + "\"urgent\":true,\"lifetime\":7200}");

      service.send(subscription, SampleNotifications.RING);
      service.send(subscription, SampleNotifications.RING_STOP);
      String ringId = pushServer.take().header("webhook-id");
      assertThat(pushServer.take().header("webhook-id"))
          .as("a stop is not a retry")
          .isNotEqualTo(ringId);

      pushServer.willRespond(410, "");
      assertThat(service.send(subscription, SampleNotifications.NOTIFICATION))
          .isInstanceOf(PushOutcome.Gone.class);
      pushServer.willRespond(404, "");
      assertThat(service.send(subscription, SampleNotifications.NOTIFICATION))
          .isInstanceOf(PushOutcome.RetryLater.class);
      pushServer.willRespond(400, "");
      assertThat(service.send(subscription, SampleNotifications.NOTIFICATION))
          .isInstanceOf(PushOutcome.Rejected.class);
    }
  }
}
