package io.kodama.feature.notifications.push.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.Signature;
import java.util.Base64;

/**
 * Verifies JWTs as a push service does, and encodes keys in the format in which the services issue
 * them.
 */
public final class TestJwts {

  private static final ObjectMapper JSON = new ObjectMapper();

  private TestJwts() {}

  /** The header and claims of a token. */
  public record VerifiedJwt(JsonNode header, JsonNode claims) {}

  /**
   * @throws GeneralSecurityException if the signature does not match the key
   */
  public static VerifiedJwt verify(String token, PublicKey key)
      throws GeneralSecurityException, IOException {
    String[] parts = token.split("[.]", -1);
    JsonNode header = JSON.readTree(Base64.getUrlDecoder().decode(parts[0]));
    Signature signature =
        Signature.getInstance(
            header.get("alg").textValue().equals("ES256")
                ? "SHA256withECDSAinP1363Format"
                : "SHA256withRSA");
    signature.initVerify(key);
    signature.update((parts[0] + "." + parts[1]).getBytes(StandardCharsets.US_ASCII));
    if (!signature.verify(Base64.getUrlDecoder().decode(parts[2]))) {
      throw new GeneralSecurityException("signed by somebody else");
    }
    return new VerifiedJwt(header, JSON.readTree(Base64.getUrlDecoder().decode(parts[1])));
  }

  /** Encodes the private key as PKCS #8 in PEM format. */
  public static String pem(KeyPair keys) {
    return "-----BEGIN PRIVATE KEY-----\n"
        + Base64.getMimeEncoder(64, new byte[] {'\n'})
            .encodeToString(keys.getPrivate().getEncoded())
        + "\n-----END PRIVATE KEY-----\n";
  }

  /** Parses JSON, so that comparisons ignore the order of members. */
  public static JsonNode json(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      throw new AssertionError(text, e);
    }
  }
}
