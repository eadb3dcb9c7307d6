package io.kodama.feature.notifications.push.webpush;

import io.kodama.feature.notifications.push.PushNotification;
import io.kodama.feature.notifications.push.PushService;
import io.kodama.feature.notifications.push.http.NotificationJson;
import io.kodama.feature.notifications.store.Badge;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.model.PushKind;
import io.kodama.platform.config.IpNetwork;
import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.outbound.EgressPolicy;
import io.kodama.platform.outbound.PushOutcome;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.security.spec.InvalidKeySpecException;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Objects;

/** Sends Web Push notifications, each through the push service that the browser specified. */
public final class WebPushService implements PushService {

  /** A failing or filtering DNS server can return wrong addresses, so the device is kept. */
  private static final String EGRESS_REMEDY =
      "Web Push endpoints must be public addresses and use TLS; to use your own push service, add"
          + " its address to outbound.allowed-networks";

  private static final String IDENTITY_REMEDY =
      "push.contact must be a valid contact address; browsers that subscribed before the database"
          + " was replaced must subscribe again";

  private final BoundedHttpClient http;
  private final VapidKey key;
  private final String contact;
  private final EgressPolicy egressPolicy;
  private final InstantSource clock;
  private final WebPushEncryption encryption = new WebPushEncryption();

  /**
   * @param http owned and closed by this service
   * @param contact a {@code mailto:} or {@code https:} URL of the server's operator
   * @param networks non-public addresses that may be called
   */
  public WebPushService(
      BoundedHttpClient http,
      VapidKey key,
      String contact,
      List<IpNetwork> networks,
      InstantSource clock) {
    this.http = http;
    this.key = key;
    this.contact = contact;
    this.egressPolicy = new EgressPolicy(networks);
    this.clock = clock;
  }

  @Override
  public PushKind kind() {
    return PushKind.WEBPUSH;
  }

  @Override
  public String host(Subscription device) {
    return URI.create(device.address()).getRawAuthority();
  }

  @Override
  public PushOutcome send(Subscription device, PushNotification notification)
      throws InterruptedException {
    URI endpoint = URI.create(device.address());
    try {
      if (!egressPolicy.allows(endpoint)) {
        return new PushOutcome.AddressMismatch(
            "blocked endpoint: " + endpoint.getRawAuthority(), EGRESS_REMEDY);
      }
      HttpRequest request =
          HttpRequest.newBuilder(endpoint)
              .header("TTL", Long.toString(notification.lifetime().toSeconds()))
              .header("Urgency", notification.urgent() ? "high" : "normal")
              .header("Topic", notification.topic())
              .header("Content-Encoding", "aes128gcm")
              .header("Content-Type", "application/octet-stream")
              .header("Authorization", key.authorization(endpoint, contact, clock.instant()))
              .POST(BodyPublishers.ofByteArray(encryptPayload(device, notification)))
              .build();
      HttpResponse<String> response = http.call(request);
      return response.statusCode() == 401 || response.statusCode() == 403
          ? new PushOutcome.AddressMismatch(BoundedHttpClient.describe(response), IDENTITY_REMEDY)
          : BoundedHttpClient.outcome(response, clock.instant());
    } catch (InvalidKeySpecException e) {
      return new PushOutcome.Gone("invalid subscription key");
    } catch (IOException e) {
      return BoundedHttpClient.outcome(e);
    }
  }

  /** Returns the encrypted payload that the web app's service worker displays. */
  private byte[] encryptPayload(Subscription device, PushNotification notification)
      throws InvalidKeySpecException {
    byte[] text =
        NotificationJson.object(
            json -> {
              NotificationJson.writeCommonFields(json, notification);
              json.writeStringField("title", notification.title());
              json.writeStringField("body", notification.body());
              json.writeStringField("topic", notification.topic());
              json.writeStringField("user_id", notification.userId().toString());
              Badge badge = notification.badge();
              if (badge != null) {
                json.writeStringField("badge", Integer.toString(badge.unreadRooms()));
                json.writeStringField("inbox_count", Integer.toString(badge.inbox()));
              }
            });
    return encryption.encrypt(text, bytes(device.publicKey()), bytes(device.secret()));
  }

  private static byte[] bytes(@org.jspecify.annotations.Nullable String base64) {
    return Base64.getUrlDecoder().decode(Objects.requireNonNull(base64));
  }

  @Override
  public void close() {
    http.close();
  }
}
