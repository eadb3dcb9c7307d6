package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.History;
import io.kodama.verify.history.MessageRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A generated run in which every guarantee holds. Users with two devices each send messages, lose
 * connections, retry after rejections and page through history, and one user is removed and added
 * back. Deterministic for a given seed. Tests then modify one detail.
 */
final class HistoryScenario {

  /**
   * The rooms: one with all users, the guest's room, a direct room, and one whose only member has
   * no device.
   */
  static final int ALL = 0;

  static final int WITH_GUEST = 1;
  static final int PAIR = 2;
  static final int BY_HTTP = 3;

  static final int GUEST = 2;

  /** A member of {@link #ALL} only. */
  static final int SINGLE_ROOM_USER = 3;

  static final int WITHOUT_DEVICE = 5;

  private static final List<List<Integer>> MEMBERS =
      List.of(List.of(0, 1, 2, 3, 4), List.of(0, 1, GUEST), List.of(0, 4), List.of(WITHOUT_DEVICE));

  private static final int PAGE_SIZE = 4;

  /** A connection and its delivery position in each room. */
  private static final class Conn {
    final int number;
    final int user;
    final String device;
    final Map<Integer, Long> live = new TreeMap<>();

    Conn(int number, int user, String device) {
      this.number = number;
      this.user = user;
      this.device = device;
    }
  }

  final List<Event> events = new ArrayList<>();
  final Map<Integer, List<MessageRow>> rooms = new TreeMap<>();
  private final SplittableRandom random;
  private final Map<String, Conn> conns = new LinkedHashMap<>();
  private final Map<String, Map<Integer, Long>> positions = new HashMap<>();
  private boolean guestIn = true;
  private long now;
  private long messages;
  private int connections;
  private int changes;

  private HistoryScenario(long seed) {
    random = new SplittableRandom(seed);
  }

  static HistoryScenario of(long seed) {
    HistoryScenario story = new HistoryScenario(seed);
    story.begin();
    for (int i = 0; i < 250; i++) {
      story.step();
    }
    if (!story.guestIn) {
      story.addGuest();
    }
    for (int room : List.of(ALL, WITH_GUEST, PAIR, BY_HTTP)) {
      story.talk(room, story.anyOf(MEMBERS.get(room)));
      story.talk(room, story.anyOf(MEMBERS.get(room)));
    }
    story.deliverAll();
    story.events.addAll(MessageChangeScenario.generate(story.random.split(), story.tick()));
    story.events.addAll(FileScenario.generate(story.random.split(), story.tick()));
    story.events.addAll(LiveEventScenario.generate(story.random.split(), story.tick()));
    long due = story.tick();
    story.events.add(new Event.Schedule(due, 0, due));
    story.events.add(new Event.ScheduleResult(due, 0, "POST", 201, 1));
    story.events.add(new Event.ScheduledSeen(due, 0, false));
    story.events.add(RequestCheckTest.outcome(due, "done", Map.of("a", "done")));
    story.pause(1);
    return story;
  }

  private void begin() {
    events.add(new Event.Run(0, "2026-01-01T00:00:00Z", 1, "run"));
    for (int user = 0; user < 6; user++) {
      events.add(new Event.User(0, user, "u" + user));
    }
    for (int room = 0; room < MEMBERS.size(); room++) {
      events.add(new Event.Room(0, room, "r" + room, MEMBERS.get(room)));
      rooms.put(room, new ArrayList<>());
    }
    for (int user = 0; user < 5; user++) {
      connect(user, "a");
      connect(user, "b");
    }
  }

  private void step() {
    int dice = random.nextInt(100);
    if (dice < 45) {
      int room = random.nextInt(4);
      int user = anyOf(MEMBERS.get(room));
      if (user != GUEST || room != WITH_GUEST || guestIn) {
        talk(room, user);
      }
    } else if (dice < 80) {
      deliverSome();
    } else if (dice < 86) {
      Conn conn = anyConn();
      events.add(new Event.Closed(tick(), conn.number, 1006, "cut"));
      conns.remove(conn.user + conn.device);
      connect(conn.user, conn.device);
    } else if (dice < 92) {
      pageOverHttp(random.nextInt(3));
    } else if (dice < 96) {
      readMarker();
    } else if (guestIn) {
      removeGuest();
    } else {
      addGuest();
    }
  }

  long tick() {
    now += 1 + random.nextInt(20_000);
    return now;
  }

  void pause(long seconds) {
    now += seconds * 1_000_000;
  }

  private int anyOf(List<Integer> some) {
    return some.get(random.nextInt(some.size()));
  }

  private Conn anyConn() {
    return List.copyOf(conns.values()).get(random.nextInt(conns.size()));
  }

  // --- user actions

  private void connect(int user, String device) {
    Conn conn = new Conn(connections++, user, device);
    conns.put(user + device, conn);
    events.add(new Event.Connect(tick(), conn.number, user, device, "gateway"));
    roomsOf(user).forEach(room -> conn.live.put(room, lastSeq(room)));
    events.add(new Event.Welcome(tick(), conn.number, "gateway", Map.copyOf(conn.live)));
    conn.live.keySet().forEach(room -> catchUp(conn, room));
  }

  private void catchUp(Conn conn, int room) {
    Map<Integer, Long> mine =
        positions.computeIfAbsent(conn.user + conn.device, any -> new HashMap<>());
    while (mine.getOrDefault(room, 0L) < lastSeq(room)) {
      long after = mine.getOrDefault(room, 0L);
      long asked = tick();
      events.add(new Event.PageRequested(asked, conn.number, conn.user, room, after));
      List<MessageRow> rows = page(room, after);
      boolean more = rows.getLast().seq() < lastSeq(room);
      events.add(new Event.Page(tick(), conn.number, conn.user, room, asked, after, rows, more));
      mine.put(room, rows.getLast().seq());
    }
  }

  private List<MessageRow> page(int room, long after) {
    List<MessageRow> all = rows(room);
    return List.copyOf(all.subList((int) after, (int) Math.min(all.size(), after + PAGE_SIZE)));
  }

  private void talk(int room, int user) {
    long n = messages++;
    int conn = user == WITHOUT_DEVICE ? Event.HTTP : connOf(user);
    events.add(new Event.Send(tick(), conn, user, room, n, (int) n * 7));
    if (random.nextInt(10) == 0) {
      events.add(new Event.SendRejected(tick(), conn, n, "busy"));
      events.add(new Event.Send(tick(), conn, user, room, n, (int) n * 7));
    }
    store(room, user, n);
    events.add(new Event.Ack(tick(), conn, n));
  }

  private void deliverSome() {
    for (Conn conn : conns.values()) {
      for (int room : List.copyOf(conn.live.keySet())) {
        long upTo = conn.live.getOrDefault(room, 0L) + random.nextInt(3);
        deliver(conn, room, Math.min(upTo, lastSeq(room)));
      }
    }
  }

  private void deliver(Conn conn, int room, long upTo) {
    for (long seq = conn.live.getOrDefault(room, 0L) + 1; seq <= upTo; seq++) {
      MessageRow row = rows(room).get((int) seq - 1);
      events.add(new Event.Received(tick(), conn.number, room, row));
      positions
          .computeIfAbsent(conn.user + conn.device, any -> new HashMap<>())
          .merge(room, seq, Math::max);
      conn.live.put(room, seq);
    }
  }

  private void pageOverHttp(int room) {
    int user = anyOf(MEMBERS.get(room));
    if (lastSeq(room) > 2 && (user != GUEST || room != WITH_GUEST || guestIn)) {
      long after = random.nextLong(lastSeq(room) - 2);
      long asked = tick();
      List<MessageRow> rows = page(room, after);
      boolean more = rows.getLast().seq() < lastSeq(room);
      events.add(new Event.Page(tick(), Event.HTTP, user, room, asked, after, rows, more));
    }
  }

  private void readMarker() {
    Conn conn = anyConn();
    for (int room : conn.live.keySet()) {
      if (lastSeq(room) > 0) {
        events.add(new Event.Signal(tick(), conn.number, room, "read", lastSeq(room)));
        events.add(new Event.Signal(tick(), conn.number, room, "typing", 0));
      }
    }
  }

  // --- guest membership

  void removeGuest() {
    int number = changes++;
    events.add(new Event.MembershipRequest(tick(), number, false, WITH_GUEST, GUEST));
    conns.values().stream().filter(c -> c.user == GUEST).forEach(c -> c.live.remove(WITH_GUEST));
    events.add(new Event.MembershipResult(tick(), number, true, "204"));
    guestIn = false;
    long asked = tick();
    events.add(
        new Event.PageRejected(tick(), Event.HTTP, GUEST, WITH_GUEST, asked, "404 not_found"));
  }

  void addGuest() {
    int number = changes++;
    events.add(new Event.MembershipRequest(tick(), number, true, WITH_GUEST, GUEST));
    guestIn = true;
    for (Conn conn : List.copyOf(conns.values())) {
      if (conn.user == GUEST) {
        conn.live.put(WITH_GUEST, lastSeq(WITH_GUEST));
        events.add(new Event.RoomChangeReceived(tick(), conn.number, WITH_GUEST, "added"));
        catchUp(conn, WITH_GUEST);
      }
    }
    events.add(new Event.MembershipResult(tick(), number, true, "204"));
  }

  // --- test helpers

  private List<Integer> roomsOf(int user) {
    return IntStream.range(0, MEMBERS.size())
        .boxed()
        .filter(room -> MEMBERS.get(room).contains(user))
        .filter(room -> user != GUEST || room != WITH_GUEST || guestIn)
        .toList();
  }

  List<MessageRow> rows(int room) {
    return Objects.requireNonNull(rooms.get(room));
  }

  long lastSeq(int room) {
    return rows(room).size();
  }

  int connOf(int user) {
    return Objects.requireNonNull(conns.get(user + "a")).number;
  }

  long nextMessage() {
    return messages++;
  }

  /** Appends a message to the history, as the worker does. */
  MessageRow store(int room, int user, long n) {
    MessageRow row =
        new MessageRow(
            lastSeq(room) + 1, user, n, 1000 + 10L * room + 100 * lastSeq(room), (int) n * 7);
    rows(room).add(row);
    return row;
  }

  /** Delivers all outstanding messages to all members. */
  void deliverAll() {
    for (Conn conn : conns.values()) {
      for (int room : List.copyOf(conn.live.keySet())) {
        deliver(conn, room, lastSeq(room));
      }
    }
  }

  /** Replaces a message in the history, in all deliveries and in all pages. */
  void replace(int room, MessageRow old, MessageRow other) {
    rows(room).replaceAll(row -> row.equals(old) ? other : row);
    events.replaceAll(
        event ->
            switch (event) {
              case Event.Received r when r.room() == room && r.row().equals(old) ->
                  new Event.Received(r.at(), r.conn(), room, other);
              case Event.Page p when p.room() == room ->
                  new Event.Page(
                      p.at(),
                      p.conn(),
                      p.user(),
                      room,
                      p.asked(),
                      p.after(),
                      p.rows().stream().map(row -> row.equals(old) ? other : row).toList(),
                      p.more());
              default -> event;
            });
  }

  List<Verdict> verdicts() {
    events.add(new Event.End(tick()));
    return HistoryChecker.check(
        History.of(rooms),
        sink -> {
          for (int i = 0; i < events.size(); i++) {
            sink.accept(events.get(i), i + 1L);
          }
        });
  }

  /** Returns the names of the guarantees that the checker reports as violated. */
  List<String> violatedGuarantees() {
    return verdicts().stream()
        .filter(verdict -> !verdict.passed())
        .peek(
            verdict -> {
              Violation shortest = verdict.examples().getFirst();
              if (shortest.length() == 0 || shortest.length() > 6) {
                throw new AssertionError("no evidence, or too much of it: " + shortest);
              }
            })
        .map(Verdict::guarantee)
        .collect(Collectors.toList());
  }
}
