package io.kodama.core.delivery.redis;

import java.util.HexFormat;

/** The Redis keys and channels of delivery. {@link RedisDelivery} documents their contents. */
final class Keys {

  static final String GATEWAYS = "kodama:delivery:gateways";

  /** Must match the prefix in the Lua scripts. */
  static final String ROOM = "kodama:delivery:room:";

  private Keys() {}

  /** Returns a gateway's channel. */
  static String gateway(Address address) {
    return "kodama:delivery:to:" + address;
  }

  /** Returns the channel on which a publisher receives acknowledgements of changes. */
  static String replies(long publisher) {
    return "kodama:delivery:re:" + HexFormat.of().toHexDigits(publisher);
  }
}
