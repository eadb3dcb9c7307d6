package io.kodama.core.delivery.redis;

import io.kodama.platform.redis.RedisClients;
import java.util.HexFormat;

/** The Redis keys and channels of delivery. {@link RedisDelivery} documents their contents. */
final class RedisDeliveryKeys {

  static final String GATEWAYS = "kodama:delivery:gateways";

  private RedisDeliveryKeys() {}

  /** Returns a gateway's channel. */
  static String gatewayChannel(GatewayAddress address) {
    return "kodama:delivery:to:" + address;
  }

  /**
   * Only the broadcast address needs the installation's namespace, because the others are unique.
   */
  static String gatewayChannel(RedisClients redis, GatewayAddress address) {
    return address.equals(GatewayAddress.ALL)
        ? redis.channel("delivery:to:" + address)
        : gatewayChannel(address);
  }

  /** Returns the channel on which a publisher receives acknowledgements of changes. */
  static String replyChannel(long publisher) {
    return "kodama:delivery:re:" + HexFormat.of().toHexDigits(publisher);
  }
}
