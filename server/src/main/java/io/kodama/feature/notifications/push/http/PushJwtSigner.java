package io.kodama.feature.notifications.push.http;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.util.Base64;

/** Signs JSON Web Tokens (RFC 7519) for push services, with ES256 or RS256. */
public final class PushJwtSigner {

  private PushJwtSigner() {}

  /**
   * @param header additional header fields, as JSON without braces; may be empty
   * @param claims a JSON object
   */
  public static String sign(PrivateKey key, String header, String claims) {
    boolean isEc = key.getAlgorithm().equals("EC");
    String algorithm = "{\"alg\":\"" + (isEc ? "ES256" : "RS256") + "\"";
    String text =
        base64(algorithm + (header.isEmpty() ? "" : "," + header) + "}") + "." + base64(claims);
    try {
      Signature signature =
          Signature.getInstance(isEc ? "SHA256withECDSAinP1363Format" : "SHA256withRSA");
      signature.initSign(key);
      signature.update(text.getBytes(StandardCharsets.US_ASCII));
      return text + "." + Base64.getUrlEncoder().withoutPadding().encodeToString(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException("this key cannot sign", e);
    }
  }

  private static String base64(String text) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}
