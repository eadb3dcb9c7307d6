package io.kodama.core.presence.redis;

import io.kodama.core.presence.Presence.Session;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;

/**
 * A session of this process.
 *
 * @param since when it connected, in milliseconds of the Redis clock, or of the local clock if
 *     Redis was unavailable
 * @param connecting whether the first registration is in progress. It must not be overtaken by
 *     another, because it determines which session is replaced.
 */
record LocalPresenceSession(Session session, long since, boolean connecting) {

  /** A user's device, which has one session at a time. */
  record Device(UserId userId, DeviceId deviceId) {
    static Device of(Session session) {
      return new Device(session.userId(), session.deviceId());
    }
  }

  Device device() {
    return Device.of(session);
  }

  LocalPresenceSession connected(long atMillis) {
    return new LocalPresenceSession(session, atMillis, false);
  }
}
