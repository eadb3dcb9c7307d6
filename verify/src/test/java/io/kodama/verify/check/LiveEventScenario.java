package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;

/**
 * Generates a room with live events in which every guarantee holds. Part of {@code
 * HistoryScenario}.
 */
final class LiveEventScenario {

  static final int ROOM = 60;

  /** The room's members. The last one is removed and added back. */
  static final List<Integer> MEMBERS = List.of(30, 31, 32);

  static final int GUEST = 32;

  /** The members' final connections, one each. */
  static final int FIRST = 5_000;

  static final int SECOND = 5_001;
  static final int GUESTS = 5_002;

  /** A connection of the second member that opened after the last event. */
  static final int LATE = 5_003;

  /**
   * The retained values: the room retains the first, and the second lasts until the first
   * connection closes.
   */
  static final String PRICE = "price";

  static final String CURSOR = "cursor";

  /** The final event numbers of both values. */
  static final long NEWEST_PRICE = 9_000;

  static final long NEWEST_CURSOR = 9_001;

  /** The number of the last transient event. */
  static final long NEWEST_HEART = 9_002;

  /** A retained value. */
  private record RetainedValue(long n, String name, int owner) {}

  private final List<Event> events = new ArrayList<>();
  private final Map<String, RetainedValue> retained = new LinkedHashMap<>();
  private final List<Integer> here = new ArrayList<>();
  private final SplittableRandom random;
  private long now;
  private long numbers;
  private int changes = 3_000;

  private LiveEventScenario(SplittableRandom random, long now) {
    this.random = random;
    this.now = now;
  }

  static List<Event> generate(SplittableRandom random, long now) {
    LiveEventScenario scenario = new LiveEventScenario(random, now);
    scenario.events.add(new Event.Room(scenario.now++, ROOM, "live", MEMBERS));
    for (int i = 0; i < MEMBERS.size(); i++) {
      scenario.come(FIRST + i, MEMBERS.get(i));
    }
    for (int i = 0; i < 40; i++) {
      scenario.step();
    }
    scenario.numbers = NEWEST_PRICE;
    scenario.publish(FIRST, PRICE, "last");
    scenario.publish(FIRST, CURSOR, "here");
    scenario.publish(FIRST, "heart", "");
    scenario.come(LATE, MEMBERS.get(1));
    return scenario.events;
  }

  private void step() {
    int conn = here.get(random.nextInt(here.size()));
    switch (random.nextInt(8)) {
      case 0, 1 -> publish(conn, PRICE, "last");
      case 2 -> publish(conn, CURSOR, "here");
      case 3 -> watch(conn);
      case 4 -> comeAndGo();
      case 5 -> flushRedis();
      default -> publish(conn, "heart", "");
    }
  }

  private void come(int conn, int user) {
    events.add(new Event.Connect(now++, conn, user, "live", "gateway"));
    events.add(new Event.Welcome(now++, conn, "gateway", Map.of(ROOM, 0L)));
    here.add(conn);
    watch(conn);
  }

  private void watch(int conn) {
    events.add(new Event.Watch(now++, conn, List.of(ROOM)));
    retained.values().forEach(value -> hear(conn, value.n(), value.name(), value.owner()));
    hear(conn, Event.FOREIGN, "watchers", Event.HTTP);
  }

  private void hear(int conn, long n, String name, int owner) {
    events.add(new Event.LiveEventReceived(now++, conn, ROOM, n, name, owner, 0));
  }

  private void publish(int from, String name, String keep) {
    long n = numbers++;
    int owner = keep.equals("here") ? from : Event.HTTP;
    events.add(new Event.Publish(now++, from, ROOM, n, name, keep));
    if (!keep.isEmpty()) {
      retained.remove(name + owner);
      retained.put(name + owner, new RetainedValue(n, name, owner));
    }
    for (int conn : here) {
      if (!keep.isEmpty() || n == NEWEST_HEART || random.nextInt(5) > 0) {
        hear(conn, n, name, owner);
      }
    }
  }

  private void comeAndGo() {
    change(false);
    here.remove(Integer.valueOf(GUESTS));
    publish(FIRST, "heart", "");
    here.add(GUESTS);
    change(true);
    watch(GUESTS);
  }

  private void change(boolean add) {
    events.add(new Event.MembershipRequest(now++, changes, add, ROOM, GUEST));
    events.add(new Event.MembershipResult(now++, changes++, true, "204"));
  }

  /** Simulates a Redis flush: later subscribers receive none of the earlier values. */
  private void flushRedis() {
    events.add(new Event.Fault(now++, "redis-flush", "redis", true));
    retained.clear();
    events.add(new Event.Fault(now++, "redis-flush", "redis", false));
  }

  /** Returns the zero-based index at which a connection received an event. */
  static int indexOfReceived(HistoryScenario scenario, int conn, long n) {
    for (int i = scenario.events.size() - 1; i >= 0; i--) {
      if (Objects.requireNonNull(scenario.events.get(i)) instanceof Event.LiveEventReceived heard
          && heard.conn() == conn
          && heard.n() == n) {
        return i;
      }
    }
    throw new AssertionError("connection " + conn + " never heard " + n);
  }
}
