package io.kodama.feature.notifications.push.fcm;

import static io.kodama.platform.runtime.Json.JSON;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jwt.JWTClaimsSet;
import io.kodama.feature.notifications.push.PushConfig.Fcm;
import io.kodama.feature.notifications.push.PushNotification;
import io.kodama.feature.notifications.push.PushService;
import io.kodama.feature.notifications.push.http.CachedToken;
import io.kodama.feature.notifications.push.http.CachedToken.Token;
import io.kodama.feature.notifications.push.http.NotificationJson;
import io.kodama.feature.notifications.push.http.PushJwtSigner;
import io.kodama.feature.notifications.store.DeviceStore.Payload;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.model.PushKind;
import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.outbound.PushOutcome;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;

/**
 * Sends notifications through Firebase Cloud Messaging (FCM). Sources: <a
 * href="https://firebase.google.com/docs/reference/fcm/rest/v1/projects.messages">messages</a>, <a
 * href="https://developers.google.com/identity/protocols/oauth2/service-account#httprest">tokens</a>.
 */
public final class FcmService implements PushService {

  private static final String SCOPE = "https://www.googleapis.com/auth/firebase.messaging";
  private static final String GRANT = "urn:ietf:params:oauth:grant-type:jwt-bearer";

  /** A token is renewed this long before it expires. */
  private static final Duration RENEWAL_MARGIN = Duration.ofMinutes(5);

  private static final String KEY_REMEDY =
      "push.fcm-key-file must contain a key that is still active in the Google Cloud console, and"
          + " the system clock must be correct";

  /** Thrown when Google permanently denies this account an access token. */
  private static final class TokenDeniedException extends IOException {

    private static final long serialVersionUID = 1;

    TokenDeniedException(String message) {
      super(message);
    }
  }

  private final BoundedHttpClient http;
  private final FcmServiceAccount account;
  private final URI url;
  private final InstantSource clock;
  private final CachedToken<IOException> token;

  /**
   * @param http owned and closed by this service
   * @throws IOException if the key file cannot be read
   */
  public FcmService(BoundedHttpClient http, Fcm config, InstantSource clock) throws IOException {
    this.http = http;
    this.account = FcmServiceAccount.read(config.keyFile());
    this.url = URI.create(config.url() + "/v1/projects/" + account.projectId() + "/messages:send");
    this.clock = clock;
    this.token = new CachedToken<>(clock, this::newToken);
  }

  @Override
  public PushKind kind() {
    return PushKind.FCM;
  }

  @Override
  public String host(Subscription device) {
    return url.getRawAuthority();
  }

  @Override
  public boolean keepsOnlyLatest(Subscription device) {
    return device.payload() == Payload.NOTIFICATION;
  }

  @Override
  public PushOutcome send(Subscription device, PushNotification notification)
      throws InterruptedException {
    try {
      String bearer = token.get();
      HttpRequest request =
          HttpRequest.newBuilder(url)
              .header("Authorization", "Bearer " + bearer)
              .header("Content-Type", "application/json")
              .POST(
                  BodyPublishers.ofByteArray(
                      NotificationJson.object(json -> write(json, device, notification))))
              .build();
      FcmResponse response = FcmResponse.of(http.call(request));
      if (response.isTokenRejected()) {
        token.invalidate(bearer);
      }
      return response.outcome(clock.instant());
    } catch (TokenDeniedException e) {
      return new PushOutcome.Misconfigured(Objects.requireNonNull(e.getMessage()), KEY_REMEDY);
    } catch (IOException e) {
      return BoundedHttpClient.outcome(e);
    }
  }

  private static void write(JsonGenerator json, Subscription device, PushNotification notification)
      throws IOException {
    json.writeObjectFieldStart("message");
    json.writeStringField("token", device.address());
    switch (device.payload()) {
      case NOTIFICATION -> writeNotification(json, notification);
      case DATA -> writeData(json, notification);
    }
    json.writeEndObject();
  }

  /**
   * Writes a message that the system displays. While the device is offline, the next one for any
   * room replaces it.
   */
  private static void writeNotification(JsonGenerator json, PushNotification notification)
      throws IOException {
    String total = notification.total();
    json.writeObjectFieldStart("notification");
    json.writeStringField("title", notification.title());
    json.writeStringField(
        "body", total == null ? notification.body() : notification.body() + "\n" + total);
    json.writeEndObject();
    json.writeObjectFieldStart("data");
    NotificationJson.writeCommonFields(json, notification);
    json.writeEndObject();
    startAndroidConfig(json, notification);
    json.writeStringField("collapse_key", notification.topic());
    json.writeObjectFieldStart("notification");
    json.writeStringField("tag", notification.topic());
    json.writeEndObject();
    json.writeEndObject();
  }

  /**
   * Writes a data message that the app displays. It has no collapse key, because Google keeps only
   * four collapsible messages per device but 100 others.
   */
  private static void writeData(JsonGenerator json, PushNotification notification)
      throws IOException {
    json.writeObjectFieldStart("data");
    NotificationJson.writeCommonFields(json, notification);
    json.writeStringField("title", notification.title());
    json.writeStringField("body", notification.body());
    json.writeStringField("topic", notification.topic());
    json.writeEndObject();
    startAndroidConfig(json, notification);
    json.writeEndObject();
  }

  /** Opens the Android-specific object. The caller closes it. */
  private static void startAndroidConfig(JsonGenerator json, PushNotification notification)
      throws IOException {
    json.writeObjectFieldStart("android");
    json.writeStringField("priority", notification.urgent() ? "high" : "normal");
    json.writeStringField("ttl", notification.lifetime().toSeconds() + "s");
  }

  private Token newToken() throws IOException, InterruptedException {
    Instant now = clock.instant();
    JWSHeader header =
        new JWSHeader.Builder(JWSAlgorithm.RS256)
            .type(JOSEObjectType.JWT)
            .keyID(account.keyId())
            .build();
    JWTClaimsSet claims =
        new JWTClaimsSet.Builder()
            .issuer(account.clientEmail())
            .claim("scope", SCOPE)
            .audience(account.tokenUri().toString())
            .claim("iat", now.getEpochSecond())
            .claim("exp", now.getEpochSecond() + 3600)
            .build();
    String assertion = PushJwtSigner.sign(account.key(), header, claims);
    HttpRequest request =
        HttpRequest.newBuilder(account.tokenUri())
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(
                BodyPublishers.ofString(
                    "grant_type="
                        + URLEncoder.encode(GRANT, StandardCharsets.UTF_8)
                        + "&assertion="
                        + assertion))
            .build();
    HttpResponse<String> response = http.call(request);
    if (response.statusCode() != 200) {
      String description =
          "failed to get an access token for "
              + account
              + ": "
              + BoundedHttpClient.describe(response);
      throw response.statusCode() == 400 || response.statusCode() == 401
          ? new TokenDeniedException(description)
          : new IOException(description);
    }
    JsonNode body = JSON.readTree(response.body());
    return new Token(
        body.path("access_token").asText(),
        now.plusSeconds(body.path("expires_in").asLong(3600)).minus(RENEWAL_MARGIN));
  }

  @Override
  public void close() {
    http.close();
  }
}
