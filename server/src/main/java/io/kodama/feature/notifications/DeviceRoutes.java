package io.kodama.feature.notifications;

import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_READ_WRITE;
import static io.kodama.core.rest.Permission.USER_WRITE;

import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.feature.notifications.store.DeviceStore;
import io.kodama.feature.notifications.store.DeviceStore.Device;
import io.kodama.feature.notifications.store.DeviceStore.Payload;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.model.DeviceId;
import io.kodama.model.PushKind;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Lists a user's devices and manages their push subscriptions. */
public final class DeviceRoutes implements Routes {

  /** Maximum length of an endpoint URL or token. The longest in use have about 600 characters. */
  private static final int MAX_ADDRESS = 2048;

  private static final int POINT_BYTES = 65;
  private static final int SECRET_BYTES = 16;

  private final DeviceStore devices;
  private final PushOffer offer;
  private final InstantSource clock;

  public DeviceRoutes(DeviceStore devices, PushOffer offer, InstantSource clock) {
    this.devices = devices;
    this.offer = offer;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/push", USER_READ, call -> Answer.ok(Offered.of(offer))),
        Endpoint.of("GET", "/devices", USER_READ, this::list),
        Endpoint.of("PUT", "/devices/:device_id/push", USER_READ_WRITE, this::subscribe),
        Endpoint.of("DELETE", "/devices/:device_id/push", USER_WRITE, this::unsubscribe));
  }

  /** The information that a client needs to subscribe to push notifications. */
  record Offered(List<String> kinds, String vapidPublicKey) {

    static Offered of(PushOffer offer) {
      return new Offered(
          Arrays.stream(PushKind.values())
              .filter(offer.kinds()::contains)
              .map(DeviceRoutes::word)
              .toList(),
          offer.vapidPublicKey());
    }
  }

  record Devices(List<DeviceView> devices) {}

  public record DeviceView(DeviceId deviceId, @Nullable Instant signedInAt, @Nullable String push) {

    public static DeviceView of(Device device) {
      PushKind kind = device.pushKind();
      return new DeviceView(
          device.deviceId(), device.signedInAt(), kind == null ? null : word(kind));
    }
  }

  public record Wanted(
      @Nullable String kind, @Nullable Address subscription, @Nullable String language) {}

  /** A browser's serialized {@code PushSubscription}, or the token of another push service. */
  record Address(
      @Nullable String endpoint,
      @Nullable Keys keys,
      @Nullable String token,
      @Nullable String payload) {}

  record Keys(@Nullable String p256dh, @Nullable String auth) {}

  private Answer list(Call call) {
    return Answer.ok(
        new Devices(devices.devices(call.userId()).stream().map(DeviceView::of).toList()));
  }

  private Answer subscribe(Call call) {
    DeviceId device = device(call);
    Wanted wanted = call.body(Wanted.class);
    PushKind kind = kind(Fields.required(wanted.kind(), "kind"));
    String language = Fields.language(wanted.language());
    devices.subscribe(
        call.userId(),
        device,
        call.person().deviceId(),
        subscription(kind, wanted.subscription(), device, language),
        clock.instant());
    return Answer.done();
  }

  private Answer unsubscribe(Call call) {
    devices.unsubscribe(call.userId(), device(call));
    return Answer.done();
  }

  private static DeviceId device(Call call) {
    return Fields.device(call.path().getOrDefault("device_id", ""));
  }

  private PushKind kind(String word) {
    return offer.kinds().stream()
        .filter(kind -> word(kind).equals(word))
        .findFirst()
        .orElseThrow(() -> Problem.invalid("kind must be one that GET /push lists"));
  }

  private static String word(PushKind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  private static Subscription subscription(
      PushKind kind, @Nullable Address address, DeviceId device, String language) {
    return switch (kind) {
      case WEBPUSH -> {
        Address browser = Fields.required(address, "subscription");
        Keys keys = Fields.required(browser.keys(), "subscription.keys");
        String endpoint = endpoint(Fields.required(browser.endpoint(), "subscription.endpoint"));
        yield new Subscription(
            kind,
            endpoint,
            key(keys.p256dh(), POINT_BYTES, "subscription.keys.p256dh"),
            key(keys.auth(), SECRET_BYTES, "subscription.keys.auth"),
            language);
      }
      case FCM -> {
        Address token = Fields.required(address, "subscription");
        yield new Subscription(
            kind, token(token.token()), null, null, language, payload(token.payload()));
      }
      case APNS, WEBHOOK -> {
        Address token = Fields.required(address, "subscription");
        yield new Subscription(kind, token(token.token()), null, null, language);
      }
      case LOG -> new Subscription(kind, device.value(), null, null, language);
    };
  }

  /**
   * Defaults to a notification payload, because apps that omit the field cannot display
   * notifications themselves.
   */
  private static Payload payload(@Nullable String word) {
    return switch (word) {
      case null -> Payload.NOTIFICATION;
      case "notification" -> Payload.NOTIFICATION;
      case "data" -> Payload.DATA;
      default -> throw Problem.invalid("subscription.payload must be notification or data");
    };
  }

  /**
   * Validates the syntax only. The egress policy is checked before each request to the endpoint.
   */
  private static String endpoint(String text) {
    try {
      URI uri = new URI(text);
      boolean web = "https".equals(uri.getScheme()) || "http".equals(uri.getScheme());
      if (web && uri.getHost() != null && uri.getUserInfo() == null && isAddress(text)) {
        return uri.toString();
      }
    } catch (URISyntaxException e) {
      throw Problem.invalid("subscription.endpoint must be a URL");
    }
    throw Problem.invalid("subscription.endpoint must be the URL of a push service");
  }

  private static String token(@Nullable String text) {
    String token = Fields.required(text, "subscription.token");
    if (!isAddress(token)) {
      throw Problem.invalid(
          "subscription.token must be 1 to " + MAX_ADDRESS + " printable ASCII characters");
    }
    return token;
  }

  private static boolean isAddress(String text) {
    return !text.isEmpty()
        && text.length() <= MAX_ADDRESS
        && text.chars().allMatch(c -> c > ' ' && c < 0x7f);
  }

  private static String key(@Nullable String text, int bytes, String name) {
    String value = Fields.required(text, name).replace("=", "");
    try {
      if (Base64.getUrlDecoder().decode(value).length == bytes) {
        return value;
      }
    } catch (IllegalArgumentException e) {
      throw Problem.invalid(name + " must be base64url");
    }
    throw Problem.invalid(name + " must be " + bytes + " bytes in base64url");
  }
}
