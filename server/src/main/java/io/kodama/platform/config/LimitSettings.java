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
          "Sign-ins and registrations from one address, and for one user name: slows down"
              + " guessing.");
  static final Setting<Integer> LOGIN_BURST =
      SECTION.add(
          "limits.logins-burst",
          "20",
          integer(1, 1_000_000),
          "How many of them at once, for a team behind one address.");
  static final Setting<Integer> ROOMS =
      SECTION.add(
          "limits.rooms-per-day", "200", integer(1, 1_000_000), "Rooms one user may create a day.");
  static final Setting<Integer> MESSAGES =
      SECTION.add(
          "limits.messages-per-second",
          "100",
          integer(1, 1_000_000),
          "Messages of one connection.");
  static final Setting<Integer> MESSAGES_BURST =
      SECTION.add(
          "limits.messages-burst", "500", integer(1, 1_000_000), "How many of them at once.");
  static final Setting<Integer> SIGNALS =
      SECTION.add(
          "limits.signals-per-second",
          "20",
          integer(1, 1_000_000),
          "`typing` and `watch_presence` frames of one connection, together.");
  static final Setting<Integer> FRAME_BYTES =
      SECTION.add(
          "limits.frame-bytes",
          "256KiB",
          bytes("32KiB", "16MiB"),
          "Longest WebSocket frame from a client; the longest content needs 192 KiB in the longest"
              + " JSON escape, the longest text 48 KiB.");
  static final Setting<Integer> USER_CONNECTIONS =
      SECTION.add(
          "limits.connections-per-user",
          "20",
          integer(1, 10_000),
          "Devices one user may have connected at once.");
  static final Setting<Integer> CONNECTS =
      SECTION.add(
          "limits.connects-per-second",
          "2000",
          integer(1, 1_000_000),
          "WebSockets that one address may ask this process for; past it, 429 before a token is"
              + " looked at.");
  static final Setting<Integer> CONNECTS_BURST =
      SECTION.add(
          "limits.connects-burst",
          "20000",
          integer(1, 10_000_000),
          "How many of them at once, for an office behind one address that comes back after a power"
              + " cut.");
  static final Setting<Duration> QUEUE_DELAY =
      SECTION.add(
          "limits.queue-delay",
          "10s",
          duration("1s", "10m"),
          "How long accepted messages of a partition may take to be stored; past it senders hear `busy`,"
              + " until what waits is stored. Not while the database is away: then messages wait.");
  static final Setting<Integer> CONNECTIONS =
      SECTION.add(
          "limits.connections",
          "100000",
          integer(1, 10_000_000),
          "Sockets of this process; past it, 503 before any work.");
  static final Setting<Integer> OUTBOX_BYTES =
      SECTION.add(
          "limits.outbox-bytes",
          "1MiB",
          bytes("128KiB", "256MiB"),
          "Waiting to be written to one client; past it the client reads too slowly and is closed"
              + " with 4429.");
  static final Setting<Integer> WATCHED =
      SECTION.add(
          "limits.watched-users",
          "1000",
          integer(1, 100_000),
          "Users whose presence one connection may watch.");

  private LimitSettings() {}
}
