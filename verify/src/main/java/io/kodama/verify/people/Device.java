package io.kodama.verify.people;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.Row;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A simulated client device that reconnects whenever its connection is lost. A dedicated virtual
 * thread connects and reads. Thread-safe.
 */
public final class Device {

  private static final int MOST_WAITING = 100;
  private static final int MOST_BACKOFF_MILLIS = 2_000;

  /** The connection is closed if a response takes longer than this. */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final World world;
  private final Person person;
  private final String name;
  private final List<Entry> entries;
  private final Unacked unacked;
  private final Reading reading;
  private final Watching watching;
  private final Thread thread;
  private int entry;
  private int failures;
  private @Nullable Session session;
  private boolean online;
  private volatile boolean leaving;

  /**
   * @param entries the server endpoints, preferred one first
   */
  public Device(World world, Person person, String name, List<Entry> entries) {
    this(world, person, name, entries, (room, row) -> {});
  }

  /**
   * @param ear called on the device's thread for every message it receives
   */
  Device(
      World world, Person person, String name, List<Entry> entries, BiConsumer<Integer, Row> ear) {
    this.world = world;
    this.person = person;
    this.name = name;
    this.entries = List.copyOf(entries);
    this.unacked = new Unacked(world, person);
    this.reading = new Reading(world, person, ear);
    this.watching = new Watching(world);
    this.thread = Thread.ofVirtual().name("device-" + person.number() + name).unstarted(this::live);
  }

  public void start() {
    thread.start();
  }

  public Person person() {
    return person;
  }

  /** Returns the preferred endpoint. */
  public Entry home() {
    return entries.getFirst();
  }

  public synchronized boolean online() {
    return online;
  }

  public synchronized boolean atHome() {
    return !online || entry == 0;
  }

  public int unacked() {
    return unacked.size();
  }

  /** Returns whether the device has all messages of the room up to {@code seq}. */
  public boolean has(int room, long seq) {
    return reading.position(room) >= seq;
  }

  // --- connection lifecycle

  private void live() {
    while (!leaving) {
      Entry via = way();
      Session opened = new Session(world.newConnection(), via);
      began(opened);
      write(at -> new Event.Connect(at, opened.number, person.number(), name, via.name()));
      Session.Ending ending =
          opened.run(
              new ClientFrame.Hello(person.token(), name, true),
              frame -> handle(opened, frame),
              event -> watching.heard(opened, event));
      boolean welcomed = lost();
      write(at -> new Event.Closed(at, opened.number, ending.code(), ending.why()));
      if (!leaving) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(backoff(welcomed)));
      }
    }
  }

  private synchronized Entry way() {
    return entries.get(entry);
  }

  private synchronized void began(Session opened) {
    session = opened;
  }

  /** Clears the connection state and returns whether the connection had been welcomed. */
  private boolean lost() {
    boolean was;
    synchronized (this) {
      was = online;
      online = false;
      session = null;
      entry = (entry + 1) % entries.size();
    }
    unacked.lost();
    reading.lost();
    watching.lost();
    return was;
  }

  private long backoff(boolean welcomed) {
    failures = welcomed ? 0 : failures + 1;
    long most = Math.min(MOST_BACKOFF_MILLIS, 100L << Math.min(failures, 5));
    return 1 + ThreadLocalRandom.current().nextLong(most);
  }

  /** Reconnects through the preferred endpoint if another one is in use. */
  public synchronized void goHome() {
    if (online && entry != 0 && session != null) {
      entry = entries.size() - 1; // the next reconnect wraps around to the first
      session.cut("goes home");
    }
  }

  public void leave() {
    leaving = true;
    cut("leaves");
  }

  private synchronized void cut(String why) {
    if (session != null) {
      session.cut(why);
    }
  }

  /** Closes the connection if a response is overdue. */
  void checkPatience() {
    if (online() && (unacked.overdue(PATIENCE_NANOS) || reading.overdue(PATIENCE_NANOS))) {
      cut("an answer takes too long");
    }
  }

  // --- sending

  /** Sends a new message to a room. Returns false if the device cannot send now. */
  public boolean say(int room) {
    return enqueue(open -> unacked.say(open, room));
  }

  /** Requests a page of a room, like a client that has not noticed its removal. */
  void ask(int room) {
    enqueue(open -> reading.ask(open, room));
  }

  /** Sends a typing indicator and a read marker for a room. */
  void signal(int room) {
    long position = reading.position(room);
    enqueue(
        open -> {
          open.send(new ClientFrame.Typing(world.roomId(room), true));
          if (position > 0) {
            open.send(new ClientFrame.Read(world.roomId(room), position));
          }
        });
  }

  /** Publishes a series of live events in a room. */
  void publish(int room, String name, String keep, int count) {
    enqueue(open -> watching.publish(open, room, name, keep, count));
  }

  /** Also subscribes to this room's live events, like a client that has not noticed its removal. */
  void watch(int room) {
    enqueue(open -> watching.ask(open, room));
  }

  /** Makes the device a slow consumer that stalls during bursts. */
  void readSlowly() {
    watching.readSlowly();
  }

  /** Drops the connection, which triggers a reconnect. */
  void comeAgain() {
    cut("comes again");
  }

  /** Returns the connection number, or -1 while offline. */
  synchronized int connection() {
    return online && session != null ? session.number : -1;
  }

  /** Returns the retained values of each room as known to this device. */
  Map<Integer, Map<String, Long>> kept() {
    return watching.kept();
  }

  private synchronized boolean enqueue(Session.Writing writing) {
    if (!online || session == null || unacked.full() || session.waiting() > MOST_WAITING) {
      return false;
    }
    session.enqueue(writing);
    return true;
  }

  // --- receiving; always on the device's thread

  private void handle(Session open, ServerFrame frame) {
    switch (frame) {
      case ServerFrame.Welcome welcome -> welcomed(open, welcome);
      case ServerFrame.Ack ack -> unacked.acked(open, ack);
      case ServerFrame.Live live -> reading.live(open, live.message());
      case ServerFrame.SyncPage page -> reading.page(open, page);
      case ServerFrame.Refusal refusal -> refused(open, refusal);
      case ServerFrame.RoomChange change -> told(open, change);
      case ServerFrame.Read read -> signalled(open, read.roomId(), "read", read.seq());
      case ServerFrame.Typing typing -> signalled(open, typing.roomId(), "typing", 0);
      case ServerFrame.Reconnect reconnect ->
          world.later(reconnect.afterMs(), () -> open.cut("was asked to reconnect"));
      case ServerFrame.Presence presence -> {}
      case ServerFrame.Pong pong -> {}
      case ServerFrame.Unknown unknown -> {}
    }
  }

  private void welcomed(Session open, ServerFrame.Welcome welcome) {
    Map<Integer, Long> newest = new TreeMap<>();
    for (ServerFrame.RoomPosition position : welcome.rooms()) {
      Integer room = world.room(position.roomId());
      if (room != null) {
        newest.put(room, position.lastSeq());
      }
    }
    write(at -> new Event.Welcome(at, open.number, welcome.serverId(), newest));
    newest.forEach((room, seq) -> reading.heardOf(open, room, seq));
    world.enter(welcome.sessionId(), open.number);
    watching.begin(open, newest.keySet());
    unacked.repeatAll(open);
    synchronized (this) {
      online = true;
    }
  }

  private void refused(Session open, ServerFrame.Refusal refusal) {
    String clientId = refusal.clientId();
    if (clientId != null) {
      unacked.refused(open, clientId, refusal);
    } else if (!Watching.isRefused(refusal)) {
      reading.refused(open, refusal);
    }
  }

  private void told(Session open, ServerFrame.RoomChange change) {
    Integer room = world.room(change.roomId());
    if (room != null) {
      write(at -> new Event.Told(at, open.number, room, change.change()));
      if (change.change().equals("added")) {
        reading.ask(open, room);
        open.enqueue(writer -> watching.ask(writer, room));
      } else if (change.change().equals("removed")) {
        watching.left(room);
      }
    }
  }

  private void signalled(Session open, String roomId, String kind, long seq) {
    Integer room = world.room(roomId);
    if (room != null) {
      write(at -> new Event.Signal(at, open.number, room, kind, seq));
    }
  }

  private void write(LongFunction<Event> event) {
    world.journal().write(event);
  }
}
