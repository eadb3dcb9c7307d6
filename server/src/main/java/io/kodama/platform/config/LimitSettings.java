package io.kodama.platform.config;

import static io.kodama.platform.config.SettingType.bytes;
import static io.kodama.platform.config.SettingType.duration;
import static io.kodama.platform.config.SettingType.integer;

import java.time.Duration;

/** Settings that limit a user, an address, a connection or a process. */
public final class LimitSettings {

  public static final SettingsSection SECTION = new SettingsSection();

  static final Setting<Integer> LOGIN =
      SECTION.add(
          "limits.logins-per-minute",
          "10",
          integer(1, 1_000_000),
          "Maximum number of sign-ins and registrations per minute, per IP address and per"
              + " username. It slows down password guessing.");
  static final Setting<Integer> LOGIN_BURST =
      SECTION.add(
          "limits.logins-burst",
          "20",
          integer(1, 1_000_000),
          "Burst size for sign-ins and registrations. Raise it for a large team behind one IP"
              + " address.");
  static final Setting<Integer> ROOMS =
      SECTION.add(
          "limits.rooms-per-day",
          "200",
          integer(1, 1_000_000),
          "Maximum number of rooms that one user can create per day.");
  static final Setting<Integer> MESSAGES =
      SECTION.add(
          "limits.messages-per-second",
          "100",
          integer(1, 1_000_000),
          "Maximum number of messages per second from one connection.");
  static final Setting<Integer> MESSAGES_BURST =
      SECTION.add(
          "limits.messages-burst",
          "500",
          integer(1, 1_000_000),
          "Burst size for messages from one connection.");
  static final Setting<Integer> SIGNALS =
      SECTION.add(
          "limits.signals-per-second",
          "20",
          integer(1, 1_000_000),
          "Maximum number of `typing` and `watch_presence` frames per second from one connection,"
              + " combined.");
  static final Setting<Integer> FRAME_BYTES =
      SECTION.add(
          "limits.frame-bytes",
          "256KiB",
          bytes("32KiB", "16MiB"),
          "Maximum size of a WebSocket frame from a client. With worst-case JSON escaping, the"
              + " largest content needs 192 KiB and the longest text message 48 KiB.");
  static final Setting<Integer> USER_CONNECTIONS =
      SECTION.add(
          "limits.connections-per-user",
          "20",
          integer(1, 10_000),
          "Maximum number of devices that one user can have connected at the same time.");
  static final Setting<Integer> CONNECTS =
      SECTION.add(
          "limits.connects-per-second",
          "2000",
          integer(1, 1_000_000),
          "Maximum number of WebSocket connection attempts per second from one IP address to this"
              + " process. Above it, the server returns 429 before it checks a token.");
  static final Setting<Integer> CONNECTS_BURST =
      SECTION.add(
          "limits.connects-burst",
          "20000",
          integer(1, 10_000_000),
          "Burst size for WebSocket connection attempts from one IP address, such as an office that"
              + " reconnects after a power outage.");
  static final Setting<Duration> QUEUE_DELAY =
      SECTION.add(
          "limits.queue-delay",
          "10s",
          duration("1s", "10m"),
          "Maximum time that accepted messages of a partition can wait to be stored. Above it,"
              + " senders receive `busy` until the backlog is stored. It does not apply during a"
              + " database outage, when messages stay queued.");
  static final Setting<Integer> CONNECTIONS =
      SECTION.add(
          "limits.connections",
          "100000",
          integer(1, 10_000_000),
          "Maximum number of WebSocket connections to this process. Above it, new connections are"
              + " rejected with 503.");
  static final Setting<Integer> OUTBOX_BYTES =
      SECTION.add(
          "limits.outbox-bytes",
          "1MiB",
          bytes("128KiB", "256MiB"),
          "Maximum size of the write queue of one connection. Above it, the connection is closed"
              + " with code 4429 (too slow).");
  static final Setting<Integer> WATCHED =
      SECTION.add(
          "limits.watched-users",
          "1000",
          integer(1, 100_000),
          "Maximum number of users whose presence one connection can watch.");

  private LimitSettings() {}
}
