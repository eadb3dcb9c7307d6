package io.kodama.feature.notifications.push.webpush;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.InvalidKeySpecException;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts so that only the browser can read it, not the push service in between: RFC 8291, in the
 * content coding {@code aes128gcm} of RFC 8188, one record. Thread-safe.
 */
final class Encryption {

  /** Longest text that every push service takes (RFC 8291, section 4). */
  static final int MAX_TEXT = 3993;

  private static final int SALT_BYTES = 16;
  private static final int RECORD_BYTES = 4096;
  private static final int TAG_BITS = 128;

  /** Ends the last record; what would follow is padding. */
  private static final byte LAST = 2;

  private final SecureRandom random = new SecureRandom();

  /**
   * @param browser the browser's public key, a point
   * @param secret 16 bytes that the browser shares with us
   * @throws InvalidKeySpecException when the browser's key is none
   */
  byte[] encrypt(byte[] text, byte[] browser, byte[] secret) throws InvalidKeySpecException {
    byte[] salt = new byte[SALT_BYTES];
    random.nextBytes(salt);
    return encrypt(text, browser, secret, P256.newPair(), salt);
  }

  /** With a key pair and a salt that are used this once. */
  static byte[] encrypt(byte[] text, byte[] browser, byte[] secret, KeyPair own, byte[] salt)
      throws InvalidKeySpecException {
    if (text.length > MAX_TEXT) {
      throw new IllegalArgumentException("too long for a push service: " + text.length);
    }
    byte[] point = P256.point((ECPublicKey) own.getPublic());
    byte[] agreed = P256.agree((ECPrivateKey) own.getPrivate(), P256.publicKey(browser));
    byte[] key = derive(secret, agreed, info("WebPush: info", browser, point), 32);
    byte[] record = Arrays.copyOf(text, text.length + 1);
    record[text.length] = LAST;
    try {
      Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(
          Cipher.ENCRYPT_MODE,
          new SecretKeySpec(derive(salt, key, info("Content-Encoding: aes128gcm"), 16), "AES"),
          new GCMParameterSpec(TAG_BITS, derive(salt, key, info("Content-Encoding: nonce"), 12)));
      byte[] sealed = cipher.doFinal(record);
      return ByteBuffer.allocate(SALT_BYTES + 4 + 1 + point.length + sealed.length)
          .put(salt)
          .putInt(RECORD_BYTES)
          .put((byte) point.length)
          .put(point)
          .put(sealed)
          .array();
    } catch (GeneralSecurityException e) {
      throw P256.unavailable(e);
    }
  }

  /** HKDF of RFC 5869 with SHA-256. */
  private static byte[] derive(byte[] salt, byte[] input, byte[] info, int length) {
    try {
      return KDF.getInstance("HKDF-SHA256")
          .deriveData(
              HKDFParameterSpec.ofExtract().addIKM(input).addSalt(salt).thenExpand(info, length));
    } catch (GeneralSecurityException e) {
      throw P256.unavailable(e);
    }
  }

  private static byte[] info(String label, byte[]... parts) {
    ByteArrayOutputStream info = new ByteArrayOutputStream();
    info.writeBytes(label.getBytes(StandardCharsets.US_ASCII));
    info.write(0);
    for (byte[] part : parts) {
      info.writeBytes(part);
    }
    return info.toByteArray();
  }
}
