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
          "Rooms whose events one connection may watch.");
  private static final Setting<Integer> EVENTS =
      GROUP.add(
          "live.events-per-second",
          "50",
          integer(1, 1_000_000),
          "Events of one connection, and how many of them at once.");
  private static final Setting<Integer> ROOM_EVENTS =
      GROUP.add(
          "live.room-events-per-second",
          "200",
          integer(1, 1_000_000),
          "Events into one room from the clients of one gateway; an application's backend is not held"
              + " to it.");
  private static final Setting<Integer> DATA_BYTES =
      GROUP.add("live.data-bytes", "4KiB", bytes("1KiB", "64KiB"), "Longest `data` of an event.");
  private static final Setting<Integer> KEPT_NAMES =
      GROUP.add(
          "live.kept-names",
          "1000",
          integer(1, 100_000),
          "Values that a room keeps for those who come later; past it the oldest goes.");
  private static final Setting<Integer> KEPT_BYTES =
      GROUP.add(
          "live.kept-bytes", "256KiB", bytes("64KiB", "16MiB"), "The same in bytes of `data`.");
  private static final Setting<Integer> WAITING_BYTES =
      GROUP.add(
          "live.waiting-bytes",
          "256KiB",
          bytes("64KiB", "16MiB"),
          "Events that pass by and wait for one slow client; past it the oldest go, and the next one"
              + " says how many it `missed`.");
  private static final Setting<Integer> COPIES =
      GROUP.add(
          "live.copies-per-second",
          "2000000",
          integer(1_000, 100_000_000),
          "Copies of one room's events to the clients of one gateway; past it everybody gets the newest"
              + " values and some of what passes.");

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
