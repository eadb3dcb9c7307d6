package io.kodama.feature.notifications.push.webpush;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.spec.InvalidKeySpecException;
import java.util.Base64;
import org.junit.jupiter.api.Test;

/** Checks the example in RFC 8291, appendix A, byte for byte. */
class WebPushEncryptionTest {

  private static final String TEXT = "When I grow up, I want to be a watermelon";
  private static final String SENDER_PRIVATE = "yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw";
  private static final String SENDER_PUBLIC =
      "BP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A8";
  private static final String BROWSER_PUBLIC =
      "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4";
  private static final String SECRET = "BTBZMqHH6r4Tts7J_aSIgg";
  private static final String SALT = "DGv6ra1nlYgDCS1FRnbzlw";
  private static final String ENCRYPTED =
      "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6"
          + "TlzAC8wEqKK6PBru3jl7A_yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4"
          + "a-fN";

  private static byte[] bytes(String base64) {
    return Base64.getUrlDecoder().decode(base64);
  }

  @Test
  void shouldMatchRfcExample() throws InvalidKeySpecException {
    KeyPair sender =
        new KeyPair(P256.publicKey(bytes(SENDER_PUBLIC)), P256.privateKey(bytes(SENDER_PRIVATE)));

    byte[] encrypted =
        WebPushEncryption.encrypt(
            TEXT.getBytes(StandardCharsets.UTF_8),
            bytes(BROWSER_PUBLIC),
            bytes(SECRET),
            sender,
            bytes(SALT));

    assertThat(Base64.getUrlEncoder().withoutPadding().encodeToString(encrypted))
        .isEqualTo(ENCRYPTED);
  }

  @Test
  void shouldProduceDifferentCiphertextEachTime() throws InvalidKeySpecException {
    WebPushEncryption encryption = new WebPushEncryption();
    byte[] text = TEXT.getBytes(StandardCharsets.UTF_8);

    byte[] one = encryption.encrypt(text, bytes(BROWSER_PUBLIC), bytes(SECRET));
    byte[] other = encryption.encrypt(text, bytes(BROWSER_PUBLIC), bytes(SECRET));

    assertThat(one).hasSameSizeAs(other).isNotEqualTo(other);
  }

  @Test
  void shouldRejectPointNotOnCurve() {
    byte[] point = bytes(BROWSER_PUBLIC);
    point[64] ^= 1;

    assertThatThrownBy(() -> P256.publicKey(point)).isInstanceOf(InvalidKeySpecException.class);
  }
}
