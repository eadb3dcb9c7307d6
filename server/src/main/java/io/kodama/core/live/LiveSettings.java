package io.kodama.core.live;

import static io.kodama.platform.config.SettingType.bytes;
import static io.kodama.platform.config.SettingType.integer;

import io.kodama.platform.config.Rate;
import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;

/** Settings for live events, which are not stored. */
public final class LiveSettings {

  public static final SettingsGroup<LiveConfig> GROUP = new SettingsGroup<>(LiveSettings::read);

  private static final Setting<Integer> ROOMS =
      GROUP.add(
          "live.watched-rooms",
          "100",
          integer(1, 10_000),
          "Maximum number of rooms whose live events one connection can watch.");
  private static final Setting<Integer> EVENTS =
      GROUP.add(
          "live.events-per-second",
          "50",
          integer(1, 1_000_000),
          "Maximum number of live events per second from one connection. It is also the burst"
              + " size.");
  private static final Setting<Integer> ROOM_EVENTS =
      GROUP.add(
          "live.room-events-per-second",
          "200",
          integer(1, 1_000_000),
          "Maximum number of live events per second that the clients of one gateway can publish to"
              + " one room. It does not apply to an application's backend.");
  private static final Setting<Integer> DATA_BYTES =
      GROUP.add(
          "live.data-bytes",
          "4KiB",
          bytes("1KiB", "64KiB"),
          "Maximum size of the `data` of a live event.");
  private static final Setting<Integer> KEPT_NAMES =
      GROUP.add(
          "live.kept-names",
          "1000",
          integer(1, 100_000),
          "Maximum number of retained values per room, which clients receive when they start"
              + " watching. Above it, the oldest value is removed.");
  private static final Setting<Integer> KEPT_BYTES =
      GROUP.add(
          "live.kept-bytes",
          "256KiB",
          bytes("64KiB", "16MiB"),
          "Maximum total size of the `data` of a room's retained values. Above it, the oldest value"
              + " is removed.");
  private static final Setting<Integer> WAITING_BYTES =
      GROUP.add(
          "live.waiting-bytes",
          "256KiB",
          bytes("64KiB", "16MiB"),
          "Maximum size of the non-retained events queued for one slow client. Above it, the oldest"
              + " are dropped, and the next event reports their number in `missed`.");
  private static final Setting<Integer> COPIES =
      GROUP.add(
          "live.copies-per-second",
          "2000000",
          integer(1_000, 100_000_000),
          "Maximum number of event deliveries per second from one room to the clients of one"
              + " gateway. Above it, clients receive the latest retained values but only some of"
              + " the other events.");

  private LiveSettings() {}

  private static LiveConfig read(SettingValues v) {
    int events = v.get(EVENTS);
    int roomEvents = v.get(ROOM_EVENTS);
    int copies = v.get(COPIES);
    return new LiveConfig(
        v.get(ROOMS),
        Rate.perSecond(events, events),
        Rate.perSecond(roomEvents, roomEvents),
        v.get(DATA_BYTES),
        v.get(KEPT_NAMES),
        v.get(KEPT_BYTES),
        v.get(WAITING_BYTES),
        Rate.perSecond(copies, copies));
  }
}
