package io.kodama.feature.signin.twofactor;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import java.math.BigInteger;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import javax.crypto.spec.SecretKeySpec;

/**
 * TOTP codes (RFC 6238): six digits, a 30-second step and HMAC-SHA-1, the only algorithm that many
 * authenticator apps support. Thread-safe.
 */
final class Totp {

  private static final int SECRET_BYTES = 20;
  private static final int SECRET_CHARS = 32;
  private static final int BITS_PER_CHAR = 5;
  private static final String BASE_32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

  /**
   * The number of steps accepted before and after the current one, to allow for clock skew and
   * typing time.
   */
  private static final int WINDOW = 1;

  private final TimeBasedOneTimePasswordGenerator generator =
      new TimeBasedOneTimePasswordGenerator();
  private final SecureRandom random = new SecureRandom();

  /** Returns a new secret in Base32, for manual entry into an app. */
  String newSecret() {
    byte[] bytes = new byte[SECRET_BYTES];
    random.nextBytes(bytes);
    BigInteger number = new BigInteger(1, bytes);
    StringBuilder text = new StringBuilder(SECRET_CHARS);
    for (int shift = (SECRET_CHARS - 1) * BITS_PER_CHAR; shift >= 0; shift -= BITS_PER_CHAR) {
      text.append(BASE_32.charAt(number.shiftRight(shift).intValue() & (BASE_32.length() - 1)));
    }
    return text.toString();
  }

  /** Returns the {@code otpauth} URI for a QR code. */
  static String provisioningUri(String issuer, String username, String secret) {
    return "otpauth://totp/%s:%s?secret=%s&issuer=%s"
        .formatted(urlEncode(issuer), urlEncode(username), secret, urlEncode(issuer));
  }

  private static String urlEncode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Returns the time step that matches the code, or empty if the code is not currently valid. */
  OptionalLong matchingStep(String code, String secret, Instant now) {
    Duration step = generator.getTimeStep();
    long currentStep = now.getEpochSecond() / step.toSeconds();
    return LongStream.rangeClosed(currentStep - WINDOW, currentStep + WINDOW)
        .filter(
            one ->
                MessageDigest.isEqual(
                    code(secret, Instant.ofEpochSecond(one * step.toSeconds()))
                        .getBytes(StandardCharsets.UTF_8),
                    code.getBytes(StandardCharsets.UTF_8)))
        .findFirst();
  }

  String code(String secret, Instant time) {
    BigInteger number =
        IntStream.range(0, secret.length())
            .mapToObj(i -> BigInteger.valueOf(BASE_32.indexOf(secret.charAt(i))))
            .reduce(BigInteger.ZERO, (sum, digit) -> sum.shiftLeft(BITS_PER_CHAR).or(digit));
    byte[] bytes = new byte[SECRET_BYTES];
    byte[] digits = number.toByteArray(); // may have a leading zero byte, or be shorter
    int length = Math.min(digits.length, SECRET_BYTES);
    System.arraycopy(digits, digits.length - length, bytes, SECRET_BYTES - length, length);
    try {
      return generator.generateOneTimePasswordString(
          new SecretKeySpec(bytes, generator.getAlgorithm()), time);
    } catch (InvalidKeyException e) {
      throw new IllegalStateException("The stored TOTP secret is invalid", e);
    }
  }
}
