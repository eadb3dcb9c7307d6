package io.kodama.core.presence.redis;

import io.kodama.model.UserId;

/** The names of presence in Redis; what they hold is told by {@link RedisPresence}. */
final class Keys {

  static final String LEASES = "kodama:presence:leases";
  static final String ONLINE = "kodama:presence:online";
  static final String SEEN = "kodama:presence:seen";

  private static final int CHANNEL_DIGITS = 3;

  private Keys() {}

  static String sessions(UserId user) {
    return "kodama:presence:user:" + user;
  }

  static String users(String lease) {
    return "kodama:presence:lease:" + lease;
  }

  /** Where a user's changes are announced: by the last digits of the id, as the scripts do. */
  static String changes(UserId user) {
    String id = user.toString();
    return "kodama:presence:changes:" + id.substring(Math.max(0, id.length() - CHANNEL_DIGITS));
  }
}
