package io.kodama.feature.notifications.push.webhook;

import io.kodama.feature.notifications.push.PushConfig.Webhook;
import io.kodama.feature.notifications.push.PushNotification;
import io.kodama.feature.notifications.push.PushService;
import io.kodama.feature.notifications.push.http.NotificationJson;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.model.PushKind;
import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.outbound.PushOutcome;
import io.kodama.platform.outbound.StandardWebhook;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.InstantSource;

/**
 * Sends notifications to a server run by the operator, as {@linkplain StandardWebhook signed
 * requests}.
 */
public final class WebhookPushService implements PushService {

  private final BoundedHttpClient http;
  private final URI url;
  private final byte[] key;
  private final InstantSource clock;

  /**
   * @param http owned and closed by this service
   */
  public WebhookPushService(BoundedHttpClient http, Webhook config, InstantSource clock) {
    this.http = http;
    this.url = URI.create(config.url());
    this.key = StandardWebhook.key(config.secret());
    this.clock = clock;
  }

  @Override
  public PushKind kind() {
    return PushKind.WEBHOOK;
  }

  @Override
  public String host(Subscription device) {
    return url.getRawAuthority();
  }

  @Override
  public PushOutcome send(Subscription device, PushNotification notification)
      throws InterruptedException {
    byte[] body =
        NotificationJson.object(
            json -> {
              json.writeStringField("token", device.address());
              json.writeStringField("user_id", notification.userId().toString());
              json.writeStringField("device_id", notification.deviceId().toString());
              NotificationJson.writeCommonFields(json, notification);
              json.writeStringField("title", notification.title());
              json.writeStringField("body", notification.body());
              json.writeStringField("topic", notification.topic());
              json.writeBooleanField("urgent", notification.urgent());
              json.writeNumberField("lifetime", notification.lifetime().toSeconds());
            });
    // The same for each attempt, so that the receiver can detect duplicates.
    String id =
        "%s-%s-%s-%d"
            .formatted(
                switch (notification.cause()) {
                  case PushNotification.Cause.NewMessages _ ->
                      String.valueOf(notification.roomId());
                  case PushNotification.Cause.RingStop _ -> notification.topic() + "-stop";
                  default -> notification.topic();
                },
                notification.userId(),
                notification.deviceId(),
                notification.seq());
    HttpRequest request = StandardWebhook.request(url, key, id, clock.instant(), body);
    try {
      HttpResponse<String> response = http.call(request);
      PushOutcome outcome = BoundedHttpClient.outcome(response, clock.instant());
      return outcome instanceof PushOutcome.Gone && response.statusCode() == 404
          ? new PushOutcome.RetryLater(
              BoundedHttpClient.describe(response), null) // the URL is wrong or is being moved
          : outcome;
    } catch (IOException e) {
      return BoundedHttpClient.outcome(e);
    }
  }

  @Override
  public void close() {
    http.close();
  }
}
