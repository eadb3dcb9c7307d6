package io.kodama.platform.outbound;

import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs requests according to <a href="https://www.standardwebhooks.com">Standard Webhooks</a>, for
 * which verification libraries exist. {@code webhook-signature} is the HMAC-SHA256 of the id, the
 * timestamp and the body, joined with dots.
 */
public final class StandardWebhook {

  /** The prefix of a secret in the standard's format. */
  public static final String SECRET_PREFIX = "whsec_";

  private static final int SECRET_BYTES = 24;

  private StandardWebhook() {}

  /** Returns a new secret in the standard's format. */
  public static String newSecret() {
    byte[] secret = new byte[SECRET_BYTES];
    new SecureRandom().nextBytes(secret);
    return SECRET_PREFIX + Base64.getEncoder().encodeToString(secret);
  }

  /** Returns the key of a secret in the standard's format, or the UTF-8 bytes of any other text. */
  public static byte[] key(String secret) {
    return secret.startsWith(SECRET_PREFIX)
        ? Base64.getDecoder().decode(secret.substring(SECRET_PREFIX.length()))
        : secret.getBytes(StandardCharsets.UTF_8);
  }

  /**
   * @param id the same for each attempt, so that the receiver can detect duplicates
   * @param body JSON
   */
  public static HttpRequest request(URI url, byte[] key, String id, Instant now, byte[] body) {
    String time = Long.toString(now.getEpochSecond());
    return HttpRequest.newBuilder(url)
        .header("Content-Type", "application/json")
        .header("webhook-id", id)
        .header("webhook-timestamp", time)
        .header("webhook-signature", signature(key, id, time, body))
        .POST(BodyPublishers.ofByteArray(body))
        .build();
  }

  public static String signature(byte[] key, String id, String time, byte[] body) {
    return "v1," + Base64.getEncoder().encodeToString(hmac(key, id + "." + time + ".", body));
  }

  /** Returns the HMAC-SHA256 of a prefix followed by a body. */
  public static byte[] hmac(byte[] key, String prefix, byte[] body) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, "HmacSHA256"));
      mac.update(prefix.getBytes(StandardCharsets.UTF_8));
      return mac.doFinal(body);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("HMAC is not available in this Java runtime", e);
    }
  }
}
