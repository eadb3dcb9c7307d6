package io.kodama.core.delivery.redis;

import java.util.HexFormat;

/** The names of delivery in Redis; what they hold is told by {@link RedisDelivery}. */
final class Keys {

  static final String GATEWAYS = "kodama:delivery:gateways";

  /** As the scripts have it. */
  static final String ROOM = "kodama:delivery:room:";

  private Keys() {}

  /** The channel of a gateway. */
  static String gateway(Address address) {
    return "kodama:delivery:to:" + address;
  }

  /** The channel on which a publisher hears that changes were applied. */
  static String replies(long publisher) {
    return "kodama:delivery:re:" + HexFormat.of().toHexDigits(publisher);
  }
}
