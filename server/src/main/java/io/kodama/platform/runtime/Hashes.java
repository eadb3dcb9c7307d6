package io.kodama.platform.runtime;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;

/** Hash functions that give the same result in every process and release. */
public final class Hashes {

  private static final int ID_BYTES = 16;

  private Hashes() {}

  /** The finalizer of SplitMix64: each bit of the value affects every bit of the result. */
  public static long mix(long value) {
    long z = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
    z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
    return z ^ (z >>> 31);
  }

  /** Returns a new SHA-256 digest. */
  public static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available in this Java runtime", e);
    }
  }

  /** Returns an unguessable id in base64url that changes with the owner and the content. */
  public static String contentId(byte[] owner, ByteBuffer content) {
    MessageDigest sha = sha256();
    sha.update(owner);
    sha.update(content.duplicate());
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(Arrays.copyOf(sha.digest(), ID_BYTES));
  }
}
