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
 * Codes as authenticator apps make them (RFC 6238): six digits, another every 30 seconds, with
 * HMAC-SHA-1, which is all that many of them know. Thread-safe.
 */
final class Totp {

  private static final int SECRET_BYTES = 20;
  private static final int SECRET_CHARS = 32;
  private static final int BITS_OF_CHAR = 5;
  private static final String BASE_32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

  /** How many codes before and after the present one are good: clocks differ, and people type. */
  private static final int WINDOW = 1;

  private final TimeBasedOneTimePasswordGenerator generator =
      new TimeBasedOneTimePasswordGenerator();
  private final SecureRandom random = new SecureRandom();

  /** A new secret in base 32, as people can type it into an app. */
  String newSecret() {
    byte[] bytes = new byte[SECRET_BYTES];
    random.nextBytes(bytes);
    BigInteger number = new BigInteger(1, bytes);
    StringBuilder text = new StringBuilder(SECRET_CHARS);
    for (int shift = (SECRET_CHARS - 1) * BITS_OF_CHAR; shift >= 0; shift -= BITS_OF_CHAR) {
      text.append(BASE_32.charAt(number.shiftRight(shift).intValue() & (BASE_32.length() - 1)));
    }
    return text.toString();
  }

  /** What an app reads from a QR code. */
  static String address(String server, String username, String secret) {
    return "otpauth://totp/%s:%s?secret=%s&issuer=%s"
        .formatted(encoded(server), encoded(username), secret, encoded(server));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** The time step whose code this is; nothing when it is none of now. */
  OptionalLong stepOf(String code, String secret, Instant now) {
    Duration step = generator.getTimeStep();
    long present = now.getEpochSecond() / step.toSeconds();
    return LongStream.rangeClosed(present - WINDOW, present + WINDOW)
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
            .reduce(BigInteger.ZERO, (sum, digit) -> sum.shiftLeft(BITS_OF_CHAR).or(digit));
    byte[] bytes = new byte[SECRET_BYTES];
    byte[] digits = number.toByteArray(); // perhaps with a zero before it, or shorter
    int length = Math.min(digits.length, SECRET_BYTES);
    System.arraycopy(digits, digits.length - length, bytes, SECRET_BYTES - length, length);
    try {
      return generator.generateOneTimePasswordString(
          new SecretKeySpec(bytes, generator.getAlgorithm()), time);
    } catch (InvalidKeyException e) {
      throw new IllegalStateException("a stored secret is none", e);
    }
  }
}
