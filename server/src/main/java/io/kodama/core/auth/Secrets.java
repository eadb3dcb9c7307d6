package io.kodama.core.auth;

import io.kodama.core.store.TokenHash;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Random secrets, most of 256 bits, and the hash under which they are kept. With that much
 * randomness a plain SHA-256 is enough; salt and stretching are for what people make up.
 * Thread-safe.
 */
public final class Secrets {

  /** What an API key begins with, so that it is told from an access token at a glance. */
  public static final String API_KEY_PREFIX = "kdm_";

  private static final String REFRESH_PREFIX = "kdr_";
  private static final int BYTES = 32;
  private static final int CODE_BITS = 160;
  private static final String LEGIBLE = "0123456789abcdefghjkmnpqrstvwxyz";
  private static final int RECOVERY_CHARS = 24;

  private final SecureRandom random = new SecureRandom();

  String newApiKey() {
    return API_KEY_PREFIX + random();
  }

  public String newRefreshToken() {
    return REFRESH_PREFIX + random();
  }

  /**
   * A code that people pass on in links, by 160 random bits. Small letters and digits only: nothing
   * that a program takes for the end of a link.
   */
  public String newCode() {
    return new BigInteger(CODE_BITS, random).toString(Character.MAX_RADIX);
  }

  /**
   * A code that people write down and type, by 120 random bits, such as {@code 4bxp-0k3w-…}.
   * Letters that look like digits are left out.
   */
  public String newRecoveryCode() {
    return random
        .ints(RECOVERY_CHARS, 0, LEGIBLE.length())
        .mapToObj(i -> LEGIBLE.substring(i, i + 1))
        .collect(Collectors.joining())
        .replaceAll("(.{4})(?!$)", "$1-");
  }

  /** What somebody meant who typed such a code. */
  public static String recoveryCode(String typed) {
    return typed
        .replaceAll("[\\s-]", "")
        .toLowerCase(Locale.ROOT)
        .replace('o', '0')
        .replaceAll("[il]", "1");
  }

  public static TokenHash hash(String secret) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(secret.getBytes(StandardCharsets.UTF_8));
      return new TokenHash(Base64.getUrlEncoder().withoutPadding().encodeToString(digest));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime has SHA-256", e);
    }
  }

  private String random() {
    byte[] bytes = new byte[BYTES];
    random.nextBytes(bytes);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
