package io.kodama.feature.notifications.push.http;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;

/** Reads private keys in the format that push services issue: PKCS #8 in PEM (RFC 7468). */
public final class PemPrivateKeys {

  private PemPrivateKeys() {}

  /**
   * @param algorithm {@code EC} or {@code RSA}
   * @throws IllegalArgumentException if the key is invalid; the message does not include the input
   */
  public static PrivateKey read(String pem, String algorithm) {
    String base64 = pem.replaceAll("-----(BEGIN|END) PRIVATE KEY-----", "").replaceAll("\\s", "");
    try {
      return KeyFactory.getInstance(algorithm)
          .generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(base64)));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IllegalArgumentException("not a PEM-encoded private key for " + algorithm, e);
    }
  }
}
