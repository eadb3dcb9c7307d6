package io.kodama.feature.signin.password;

import io.kodama.platform.capacity.FairShare;
import io.kodama.platform.capacity.FairShare.Limits;
import io.kodama.platform.capacity.FairShare.Permit;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.capacity.OverloadException;
import io.kodama.platform.capacity.Requester;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;
import org.jspecify.annotations.Nullable;

/**
 * Hashes passwords with Argon2id (RFC 9106) and the OWASP parameters: 19 MiB, two passes and one
 * lane. Hashes are stored in PHC string format, so that old ones remain verifiable if the
 * parameters are raised.
 *
 * <p>Each running hash uses 19 MiB and a core, so concurrency is limited. The {@linkplain Requester
 * requesters} take turns, and only the excess of each is rejected as busy. A request leaves the
 * queue when its client disconnects. Thread-safe and blocking; call only on virtual threads.
 */
public final class PasswordHasher {

  /** The outcome of a check. */
  public enum Verdict {
    MATCHES,
    DIFFERS,
    /** Too many hashes were in progress, so the password was not checked. */
    BUSY
  }

  private static final int MAX_QUEUE_LENGTH = 64;

  /** System tests, which register hundreds of users, lower this with a system property. */
  private static final int MEMORY_KIB =
      Integer.getInteger("kodama.test.password-memory-kib", 19 * 1024);

  private static final int PASSES = 2;
  private static final int LANES = 1;
  private static final int SALT_BYTES = 16;
  private static final int HASH_BYTES = 32;
  private static final Pattern PHC =
      Pattern.compile(
          "\\$argon2id\\$v=19\\$m=(\\d{1,7}),t=(\\d{1,2}),p=(\\d{1,2})\\$([A-Za-z0-9+/]+)\\$([A-Za-z0-9+/]+)");

  private final SecureRandom random = new SecureRandom();
  private final FairShare slots;
  private final int memoryKib;
  private final String dummyHash;

  /**
   * @param maxConcurrent the number of concurrent hashes, if the heap is large enough
   * @param maxWait how long a call waits for a slot
   */
  public PasswordHasher(int maxConcurrent, Duration maxWait) {
    this(newSlots(maxConcurrent, maxWait), MEMORY_KIB);
  }

  /**
   * @param memoryKib the memory cost of new hashes; only tests lower it
   */
  PasswordHasher(FairShare slots, int memoryKib) {
    this.memoryKib = memoryKib;
    this.slots = slots;
    // Verifying costs the same for any salt and hash, so startup does not need to compute one.
    this.dummyHash = format(new byte[SALT_BYTES], new byte[HASH_BYTES]);
  }

  static FairShare newSlots(int maxConcurrent, Duration maxWait) {
    int count = Math.min(maxConcurrent, HeapShare.PASSWORD_HASHING.count(MEMORY_KIB * 1024L));
    return new FairShare(
        "sign-ins", new Limits(count, count, MAX_QUEUE_LENGTH, MAX_QUEUE_LENGTH, maxWait));
  }

  /** Returns the hash to store, or empty if no slot became free in time. */
  public Optional<String> hash(String password) {
    try (var _ = acquireSlot()) {
      return Optional.of(encode(password));
    } catch (OverloadException _) {
      return Optional.empty();
    }
  }

  /**
   * Compares in constant time. Without a stored hash it takes equally long and reports a mismatch,
   * so that response times do not reveal which usernames exist.
   */
  public Verdict verify(String password, @Nullable String storedHash) {
    try (var _ = acquireSlot()) {
      boolean same = matches(password, storedHash == null ? dummyHash : storedHash);
      return same && storedHash != null ? Verdict.MATCHES : Verdict.DIFFERS;
    } catch (OverloadException _) {
      return Verdict.BUSY;
    }
  }

  private Permit acquireSlot() {
    return slots.acquire(Requester.current().owner());
  }

  private String encode(String password) {
    byte[] salt = new byte[SALT_BYTES];
    random.nextBytes(salt);
    return format(salt, argon2(password, salt, memoryKib, PASSES, LANES, HASH_BYTES));
  }

  private String format(byte[] salt, byte[] hash) {
    Base64.Encoder base64 = Base64.getEncoder().withoutPadding();
    return "$argon2id$v=19$m=%d,t=%d,p=%d$%s$%s"
        .formatted(
            memoryKib, PASSES, LANES, base64.encodeToString(salt), base64.encodeToString(hash));
  }

  private static boolean matches(String password, String stored) {
    Matcher parts = PHC.matcher(stored);
    if (!parts.matches()) {
      throw new IllegalArgumentException("a stored password hash is not of the form $argon2id$…");
    }
    byte[] expected = Base64.getDecoder().decode(parts.group(5));
    byte[] actual =
        argon2(
            password,
            Base64.getDecoder().decode(parts.group(4)),
            Integer.parseInt(parts.group(1)),
            Integer.parseInt(parts.group(2)),
            Integer.parseInt(parts.group(3)),
            expected.length);
    return MessageDigest.isEqual(expected, actual);
  }

  private static byte[] argon2(
      String password, byte[] salt, int memoryKib, int passes, int lanes, int length) {
    Argon2BytesGenerator generator = new Argon2BytesGenerator();
    generator.init(
        new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
            .withVersion(Argon2Parameters.ARGON2_VERSION_13)
            .withMemoryAsKB(memoryKib)
            .withIterations(passes)
            .withParallelism(lanes)
            .withSalt(salt)
            .build());
    byte[] hash = new byte[length];
    generator.generateBytes(password.getBytes(StandardCharsets.UTF_8), hash);
    return hash;
  }
}
