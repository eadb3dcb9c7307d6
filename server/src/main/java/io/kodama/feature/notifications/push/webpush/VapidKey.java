package io.kodama.feature.notifications.push.webpush;

import io.kodama.feature.notifications.push.http.SignedToken;
import java.net.URI;
import java.security.KeyPair;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.InvalidKeySpecException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;

/**
 * Who we are to push services (RFC 8292). A browser binds its subscription to the public key, so
 * that a new key makes all subscriptions worthless: one key for the whole life of an installation.
 */
public final class VapidKey {

  /** Half of what RFC 8292 allows, for clocks that are wrong. */
  private static final Duration LIFETIME = Duration.ofHours(12);

  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

  private final ECPrivateKey privateKey;
  private final byte[] point;

  private VapidKey(ECPrivateKey privateKey, byte[] point) {
    this.privateKey = privateKey;
    this.point = point;
  }

  /** A new key in the form that {@link #parse} reads. */
  public static String generate() {
    KeyPair pair = P256.newPair();
    return BASE64.encodeToString(P256.number((ECPrivateKey) pair.getPrivate()))
        + "."
        + BASE64.encodeToString(P256.point((ECPublicKey) pair.getPublic()));
  }

  /**
   * @param text the private number and the public point, in base64url, with a dot between
   * @throws IllegalArgumentException for anything else; does not say what it was
   */
  public static VapidKey parse(String text) {
    String[] parts = text.split("[.]", -1);
    if (parts.length != 2) {
      throw new IllegalArgumentException("a VAPID key has two parts");
    }
    try {
      byte[] point = Base64.getUrlDecoder().decode(parts[1]);
      P256.publicKey(point);
      return new VapidKey(P256.privateKey(Base64.getUrlDecoder().decode(parts[0])), point);
    } catch (InvalidKeySpecException e) {
      throw new IllegalArgumentException("not a VAPID key", e);
    }
  }

  /** What browsers take as {@code applicationServerKey}. */
  public String publicKey() {
    return BASE64.encodeToString(point);
  }

  /**
   * The value of {@code Authorization} for one push service.
   *
   * @param contact a {@code mailto:} or {@code https:} URL of whoever runs this server
   */
  String authorization(URI endpoint, String contact, Instant now) {
    String claims =
        "{\"aud\":\"%s://%s\",\"exp\":%d,\"sub\":\"%s\"}"
            .formatted(
                endpoint.getScheme(),
                endpoint.getRawAuthority(),
                now.plus(LIFETIME).getEpochSecond(),
                contact);
    return "vapid t=%s, k=%s"
        .formatted(SignedToken.sign(privateKey, "\"typ\":\"JWT\"", claims), publicKey());
  }
}
