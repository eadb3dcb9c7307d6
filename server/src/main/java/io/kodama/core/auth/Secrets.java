package io.kodama.core.auth;

import io.kodama.core.store.TokenHash;
import io.kodama.platform.runtime.Hashes;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.Base64;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.stream.Collectors;

/**
 * Generates random secrets, mostly of 256 bits, and the hashes under which they are stored. With
 * this much entropy plain SHA-256 is sufficient. Salting and stretching are needed only for
 * user-chosen passwords. Thread-safe.
 */
public final class Secrets {

  /** The prefix that distinguishes an API key from an access token. */
  public static final String API_KEY_PREFIX = "kdm_";

  public static final String BOT_TOKEN_PREFIX = "kdb_";

  private static final String REFRESH_PREFIX = "kdr_";
  private static final int SECRET_BYTES = 32;
  private static final int CODE_BITS = 160;
  private static final String RECOVERY_ALPHABET = "0123456789abcdefghjkmnpqrstvwxyz";
  private static final int RECOVERY_CODE_LENGTH = 24;

  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

  /** Every request hashes its token, and a new digest allocates about a kilobyte. */
  private static final Queue<MessageDigest> IDLE_DIGESTS = new ArrayBlockingQueue<>(4);

  private final SecureRandom random = new SecureRandom();

  String newApiKey() {
    return API_KEY_PREFIX + randomToken();
  }

  public String newRefreshToken() {
    return REFRESH_PREFIX + randomToken();
  }

  /**
   * Returns a 160-bit code for use in links. It has only lowercase letters and digits, so link
   * detection does not cut it off.
   */
  public String newCode() {
    return new BigInteger(CODE_BITS, random).toString(Character.MAX_RADIX);
  }

  /**
   * Returns a 120-bit code for manual entry, such as {@code 4bxp-0k3w-…}. Letters that resemble
   * digits are excluded.
   */
  public String newRecoveryCode() {
    return random
        .ints(RECOVERY_CODE_LENGTH, 0, RECOVERY_ALPHABET.length())
        .mapToObj(i -> RECOVERY_ALPHABET.substring(i, i + 1))
        .collect(Collectors.joining())
        .replaceAll("(.{4})(?!$)", "$1-");
  }

  /**
   * Normalizes a typed two-factor or recovery code. Accepts full-width characters, and the dashes
   * that Japanese input methods produce.
   */
  public static String normalizeCode(String input) {
    return Normalizer.normalize(input, Normalizer.Form.NFKC)
        .replaceAll("[\\s\\p{Pd}ー−]", "")
        .toLowerCase(Locale.ROOT)
        .replace('o', '0')
        .replaceAll("[il]", "1");
  }

  public static TokenHash hash(String secret) {
    MessageDigest pooled = IDLE_DIGESTS.poll();
    MessageDigest sha256 = pooled == null ? Hashes.sha256() : pooled;
    byte[] digest = sha256.digest(secret.getBytes(StandardCharsets.UTF_8));
    IDLE_DIGESTS.offer(sha256);
    return new TokenHash(BASE64.encodeToString(digest));
  }

  /** Returns 256 random bits in base64url. */
  public String randomToken() {
    byte[] bytes = new byte[SECRET_BYTES];
    random.nextBytes(bytes);
    return BASE64.encodeToString(bytes);
  }
}
