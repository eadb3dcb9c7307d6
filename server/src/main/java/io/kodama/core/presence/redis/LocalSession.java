package io.kodama.core.presence.redis;

import io.kodama.core.presence.Presence.Session;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;

/**
 * A session of this process.
 *
 * @param since milliseconds of Redis' clock at which it was connected; of our own when Redis was
 *     away
 * @param connecting whether the first registration is under way, which is not to be overtaken by
 *     another: it is the one that finds out what is replaced
 */
record LocalSession(Session session, long since, boolean connecting) {

  /** What a user has one session of at a time. */
  record Device(UserId userId, DeviceId deviceId) {
    static Device of(Session session) {
      return new Device(session.userId(), session.deviceId());
    }
  }

  Device device() {
    return Device.of(session);
  }

  LocalSession connected(long atMillis) {
    return new LocalSession(session, atMillis, false);
  }
}
