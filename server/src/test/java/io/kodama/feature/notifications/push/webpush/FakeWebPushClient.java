package io.kodama.feature.notifications.push.webpush;

import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.model.PushKind;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.util.Arrays;
import java.util.Base64;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The receiving side of RFC 8291, implemented from the standard independently of the sending side.
 * HKDF is computed from its two HMAC steps.
 */
public final class FakeWebPushClient {

  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

  private final KeyPair keys = P256.newPair();
  private final byte[] secret = new byte[16];

  public FakeWebPushClient() {
    new SecureRandom().nextBytes(secret);
  }

  /** Returns the subscription that {@code PushManager.subscribe} would return to the web app. */
  public Subscription subscription(String endpoint) {
    return new Subscription(PushKind.WEBPUSH, endpoint, publicKey(), secret(), "en");
  }

  public String publicKey() {
    return BASE64.encodeToString(point());
  }

  public String secret() {
    return BASE64.encodeToString(secret);
  }

  private byte[] point() {
    return P256.point((ECPublicKey) keys.getPublic());
  }

  /** Returns the payload that the service worker would receive. */
  public String decrypt(byte[] body) throws GeneralSecurityException {
    ByteBuffer in = ByteBuffer.wrap(body);
    byte[] salt = take(in, 16);
    int recordSize = in.getInt();
    byte[] sender = take(in, in.get());
    byte[] sealed = take(in, in.remaining());
    if (sealed.length > recordSize) {
      throw new GeneralSecurityException("more than one record");
    }
    byte[] agreed = P256.agree((ECPrivateKey) keys.getPrivate(), P256.publicKey(sender));
    byte[] key =
        expand(
            hmac(secret, agreed),
            concat("WebPush: info\0".getBytes(StandardCharsets.US_ASCII), point(), sender),
            32);
    byte[] random = hmac(salt, key);
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        Cipher.DECRYPT_MODE,
        new SecretKeySpec(expand(random, label("aes128gcm"), 16), "AES"),
        new GCMParameterSpec(128, expand(random, label("nonce"), 12)));
    byte[] record = cipher.doFinal(sealed);
    int end = record.length - 1;
    while (record[end] == 0) {
      end--;
    }
    if (record[end] != 2) {
      throw new GeneralSecurityException("not the last record");
    }
    return new String(record, 0, end, StandardCharsets.UTF_8);
  }

  private static byte[] take(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  private static byte[] label(String coding) {
    return ("Content-Encoding: " + coding + "\0").getBytes(StandardCharsets.US_ASCII);
  }

  private static byte[] expand(byte[] key, byte[] info, int length)
      throws GeneralSecurityException {
    return Arrays.copyOf(hmac(key, concat(info, new byte[] {1})), length);
  }

  private static byte[] hmac(byte[] key, byte[] text) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(key, "HmacSHA256"));
    return mac.doFinal(text);
  }

  private static byte[] concat(byte[]... parts) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      all.writeBytes(part);
    }
    return all.toByteArray();
  }
}
