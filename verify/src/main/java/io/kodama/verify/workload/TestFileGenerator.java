package io.kodama.verify.workload;

import io.kodama.verify.history.Event;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates the files of a run. A file's name, length and content are derived from its number and
 * the seed. Most files are small; some are a few megabytes. Thread-safe.
 */
final class TestFileGenerator {

  private static final int MAX_SMALL_BYTES = 60_000;
  private static final int MAX_LARGE_BYTES = 4_000_000;

  /** One in this many files is large. */
  private static final int LARGE_ONE_IN = 10;

  private static final Pattern NAME = Pattern.compile("file-(\\d{1,9})\\.bin");

  private final long seed;

  TestFileGenerator(long seed) {
    this.seed = seed;
  }

  byte[] of(int number) {
    SplittableRandom random = new SplittableRandom(seed + number);
    int size =
        random.nextInt(LARGE_ONE_IN) == 0
            ? random.nextInt(MAX_SMALL_BYTES, MAX_LARGE_BYTES)
            : random.nextInt(1, MAX_SMALL_BYTES);
    byte[] bytes = new byte[size];
    random.nextBytes(bytes);
    // A fixed prefix keeps random bytes from being detected as an image.
    byte[] prefix = ("file " + number + "\n\0").getBytes(StandardCharsets.US_ASCII);
    System.arraycopy(prefix, 0, bytes, 0, Math.min(size, prefix.length));
    return bytes;
  }

  static String name(int number) {
    return "file-" + number + ".bin";
  }

  /**
   * Returns the number in a file name, or {@link Event#FOREIGN} if the name was not generated here.
   */
  static int number(String name) {
    Matcher matcher = NAME.matcher(name);
    return matcher.matches() ? Integer.parseInt(matcher.group(1)) : (int) Event.FOREIGN;
  }

  static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available", e);
    }
  }

  static String hex(byte[] sum) {
    return HexFormat.of().formatHex(sum);
  }
}
