package io.kodama.core.delivery.redis;

import io.kodama.platform.runtime.Hashes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A gateway's address in Redis: 63 bits of the SHA-256 of its id. Redis stores it in eight bytes
 * per room, where the id would take thirty. On a collision, both gateways receive the hints for
 * either and filter them by what they hold.
 */
record GatewayAddress(long value) {

  /** The broadcast address, to which every gateway also subscribes. */
  static final GatewayAddress ALL = new GatewayAddress(0);

  static GatewayAddress of(String gatewayId) {
    byte[] digest = Hashes.sha256().digest(gatewayId.getBytes(StandardCharsets.UTF_8));
    return new GatewayAddress(ByteBuffer.wrap(digest).getLong() & Long.MAX_VALUE);
  }

  static GatewayAddress parse(String text) {
    return new GatewayAddress(Long.parseLong(text));
  }

  /** Returns the form stored in Redis. */
  @Override
  public String toString() {
    return Long.toString(value);
  }
}
