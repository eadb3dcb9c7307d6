package io.kodama.feature.notifications.push.webpush;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jwt.JWTClaimsSet;
import io.kodama.feature.notifications.push.http.PushJwtSigner;
import java.net.URI;
import java.security.KeyPair;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.InvalidKeySpecException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;

/**
 * The VAPID key that identifies this server to push services (RFC 8292). A browser binds its
 * subscription to the public key, so a new key invalidates all subscriptions. An installation keeps
 * one key permanently.
 */
public final class VapidKey {

  /** Half of the RFC 8292 maximum, to allow for clock skew. */
  private static final Duration LIFETIME = Duration.ofHours(12);

  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

  private final ECPrivateKey privateKey;
  private final byte[] point;

  private VapidKey(ECPrivateKey privateKey, byte[] point) {
    this.privateKey = privateKey;
    this.point = point;
  }

  /** Generates a key in the format that {@link #parse} reads. */
  public static String generate() {
    KeyPair pair = P256.newPair();
    return BASE64.encodeToString(P256.number((ECPrivateKey) pair.getPrivate()))
        + "."
        + BASE64.encodeToString(P256.point((ECPublicKey) pair.getPublic()));
  }

  /**
   * @param text the private scalar and the public point in base64url, separated by a dot
   * @throws IllegalArgumentException if the key is invalid; the message does not include the input
   */
  public static VapidKey parse(String text) {
    String[] parts = text.split("[.]", -1);
    if (parts.length != 2) {
      throw new IllegalArgumentException("a VAPID key must have two parts");
    }
    try {
      byte[] point = Base64.getUrlDecoder().decode(parts[1]);
      P256.publicKey(point);
      return new VapidKey(P256.privateKey(Base64.getUrlDecoder().decode(parts[0])), point);
    } catch (InvalidKeySpecException e) {
      throw new IllegalArgumentException("not a VAPID key", e);
    }
  }

  /** Returns the value that browsers use as {@code applicationServerKey}. */
  public String publicKey() {
    return BASE64.encodeToString(point);
  }

  /**
   * Returns the {@code Authorization} header for one push service.
   *
   * @param contact a {@code mailto:} or {@code https:} URL of the server's operator
   */
  String authorization(URI endpoint, String contact, Instant now) {
    JWSHeader header = new JWSHeader.Builder(JWSAlgorithm.ES256).type(JOSEObjectType.JWT).build();
    JWTClaimsSet claims =
        new JWTClaimsSet.Builder()
            .audience(endpoint.getScheme() + "://" + endpoint.getRawAuthority())
            .claim("exp", now.plus(LIFETIME).getEpochSecond())
            .subject(contact)
            .build();
    return "vapid t=%s, k=%s"
        .formatted(PushJwtSigner.sign(privateKey, header, claims), publicKey());
  }
}
