package io.kodama.core.delivery.redis;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * What a gateway is called in Redis: 63 bits of the SHA-256 of its id, which Redis keeps in eight
 * bytes for each room where the id would take thirty. Should two ever be the same, both gateways
 * hear what is for either, and know it from what they hold.
 */
record Address(long value) {

  /** Every gateway listens to this one as to its own. */
  static final Address ALL = new Address(0);

  static Address of(String gatewayId) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(gatewayId.getBytes(StandardCharsets.UTF_8));
      return new Address(ByteBuffer.wrap(digest).getLong() & Long.MAX_VALUE);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is part of every Java", e);
    }
  }

  static Address parse(String text) {
    return new Address(Long.parseLong(text));
  }

  /** The form that stands in Redis. */
  @Override
  public String toString() {
    return Long.toString(value);
  }
}
