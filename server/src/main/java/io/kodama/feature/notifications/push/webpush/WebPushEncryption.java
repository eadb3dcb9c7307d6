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
 * Encrypts a payload so that only the browser, and not the push service, can read it: RFC 8291 with
 * the {@code aes128gcm} content coding of RFC 8188, in a single record. Thread-safe.
 */
final class WebPushEncryption {

  /** The largest plaintext that every push service accepts (RFC 8291, section 4). */
  static final int MAX_PLAINTEXT_BYTES = 3993;

  private static final int SALT_BYTES = 16;
  private static final int RECORD_BYTES = 4096;
  private static final int TAG_BITS = 128;

  /** The padding delimiter of the last record. */
  private static final byte LAST_RECORD_DELIMITER = 2;

  private final SecureRandom random = new SecureRandom();

  /**
   * @param browserKey the browser's public key, as a point
   * @param secret the browser's 16-byte authentication secret
   * @throws InvalidKeySpecException if the browser's key is invalid
   */
  byte[] encrypt(byte[] text, byte[] browserKey, byte[] secret) throws InvalidKeySpecException {
    byte[] salt = new byte[SALT_BYTES];
    random.nextBytes(salt);
    return encrypt(text, browserKey, secret, P256.newPair(), salt);
  }

  /** Encrypts with the given key pair and salt, which must be used only once. */
  static byte[] encrypt(
      byte[] text, byte[] browserKey, byte[] secret, KeyPair ephemeralKeys, byte[] salt)
      throws InvalidKeySpecException {
    if (text.length > MAX_PLAINTEXT_BYTES) {
      throw new IllegalArgumentException("payload too long for a push service: " + text.length);
    }
    byte[] point = P256.point((ECPublicKey) ephemeralKeys.getPublic());
    byte[] sharedSecret =
        P256.agree((ECPrivateKey) ephemeralKeys.getPrivate(), P256.publicKey(browserKey));
    byte[] key = derive(secret, sharedSecret, info("WebPush: info", browserKey, point), 32);
    byte[] record = Arrays.copyOf(text, text.length + 1);
    record[text.length] = LAST_RECORD_DELIMITER;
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
