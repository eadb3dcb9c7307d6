package io.kodama.platform.config;

import static io.kodama.platform.config.SettingType.bytes;
import static io.kodama.platform.config.SettingType.integer;

/** Settings for live events, which are not stored. */
final class LiveSettings {

  static final SettingsSection SECTION = new SettingsSection();

  static final Setting<Integer> ROOMS =
      SECTION.add(
          "live.watched-rooms",
          "100",
          integer(1, 10_000),
          "Rooms whose events one connection may watch.");
  static final Setting<Integer> EVENTS =
      SECTION.add(
          "live.events-per-second",
          "50",
          integer(1, 1_000_000),
          "Events of one connection, and how many of them at once.");
  static final Setting<Integer> ROOM_EVENTS =
      SECTION.add(
          "live.room-events-per-second",
          "200",
          integer(1, 1_000_000),
          "Events into one room from the clients of one gateway; an application's backend is not held"
              + " to it.");
  static final Setting<Integer> DATA_BYTES =
      SECTION.add("live.data-bytes", "4KiB", bytes("1KiB", "64KiB"), "Longest `data` of an event.");
  static final Setting<Integer> KEPT_NAMES =
      SECTION.add(
          "live.kept-names",
          "1000",
          integer(1, 100_000),
          "Values that a room keeps for those who come later; past it the oldest goes.");
  static final Setting<Integer> KEPT_BYTES =
      SECTION.add(
          "live.kept-bytes", "256KiB", bytes("64KiB", "16MiB"), "The same in bytes of `data`.");
  static final Setting<Integer> WAITING_BYTES =
      SECTION.add(
          "live.waiting-bytes",
          "256KiB",
          bytes("64KiB", "16MiB"),
          "Events that pass by and wait for one slow client; past it the oldest go, and the next one"
              + " says how many it `missed`.");
  static final Setting<Integer> COPIES =
      SECTION.add(
          "live.copies-per-second",
          "2000000",
          integer(1_000, 100_000_000),
          "Copies of one room's events to the clients of one gateway; past it everybody gets the newest"
              + " values and some of what passes.");

  private LiveSettings() {}

  static LiveConfig read(SettingValues v) {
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
