package io.kodama.verify.workload;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.MessageRow;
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
public final class SimulatedDevice {

  private static final int MAX_QUEUED_WRITES = 100;
  private static final int MAX_BACKOFF_MILLIS = 2_000;

  /** The connection is closed if a response takes longer than this. */
  private static final long RESPONSE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final RunContext world;
  private final SimulatedUser person;
  private final String name;
  private final List<ServerEndpoint> endpoints;
  private final UnackedMessages unacked;
  private final DeviceRoomSync roomSync;
  private final DeviceLiveEvents liveEvents;
  private final Thread thread;
  private int endpointIndex;
  private int failures;
  private @Nullable DeviceConnection session;
  private boolean online;
  private volatile boolean stopped;

  /**
   * @param endpoints the server endpoints, preferred one first
   */
  public SimulatedDevice(
      RunContext world, SimulatedUser person, String name, List<ServerEndpoint> endpoints) {
    this(world, person, name, endpoints, (room, row) -> {});
  }

  /**
   * @param messageListener called on the device's thread for every message it receives
   */
  SimulatedDevice(
      RunContext world,
      SimulatedUser person,
      String name,
      List<ServerEndpoint> endpoints,
      BiConsumer<Integer, MessageRow> messageListener) {
    this.world = world;
    this.person = person;
    this.name = name;
    this.endpoints = List.copyOf(endpoints);
    this.unacked = new UnackedMessages(world, person);
    this.roomSync = new DeviceRoomSync(world, person, messageListener);
    this.liveEvents = new DeviceLiveEvents(world);
    this.thread =
        Thread.ofVirtual()
            .name("device-" + person.number() + name)
            .unstarted(this::runConnectionLoop);
  }

  public void start() {
    thread.start();
  }

  public SimulatedUser person() {
    return person;
  }

  /** Returns the preferred endpoint. */
  public ServerEndpoint preferredEndpoint() {
    return endpoints.getFirst();
  }

  public synchronized boolean isOnline() {
    return online;
  }

  public synchronized boolean usesPreferredEndpoint() {
    return !online || endpointIndex == 0;
  }

  public int unackedCount() {
    return unacked.size();
  }

  /** Returns whether the device has all messages of the room up to {@code seq}. */
  public boolean hasMessagesUpTo(int room, long seq) {
    return roomSync.position(room) >= seq;
  }

  // --- connection lifecycle

  private void runConnectionLoop() {
    while (!stopped) {
      ServerEndpoint via = currentEndpoint();
      DeviceConnection opened = new DeviceConnection(world.newConnection(), via);
      setConnection(opened);
      write(at -> new Event.Connect(at, opened.number, person.number(), name, via.name()));
      DeviceConnection.CloseStatus ending =
          opened.run(
              new ClientFrame.Hello(person.token(), name, true),
              frame -> handle(opened, frame),
              event -> liveEvents.onEvent(opened, event));
      boolean welcomed = onDisconnected();
      write(at -> new Event.Closed(at, opened.number, ending.code(), ending.why()));
      if (!stopped) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(backoff(welcomed)));
      }
    }
  }

  private synchronized ServerEndpoint currentEndpoint() {
    return endpoints.get(endpointIndex);
  }

  private synchronized void setConnection(DeviceConnection opened) {
    session = opened;
  }

  /** Clears the connection state and returns whether the connection had been welcomed. */
  private boolean onDisconnected() {
    boolean was;
    synchronized (this) {
      was = online;
      online = false;
      session = null;
      endpointIndex = (endpointIndex + 1) % endpoints.size();
    }
    unacked.onDisconnected();
    roomSync.onDisconnected();
    liveEvents.onDisconnected();
    return was;
  }

  private long backoff(boolean welcomed) {
    failures = welcomed ? 0 : failures + 1;
    long maxDelay = Math.min(MAX_BACKOFF_MILLIS, 100L << Math.min(failures, 5));
    return 1 + ThreadLocalRandom.current().nextLong(maxDelay);
  }

  /** Reconnects through the preferred endpoint if another one is in use. */
  public synchronized void returnToPreferredEndpoint() {
    if (online && endpointIndex != 0 && session != null) {
      endpointIndex = endpoints.size() - 1; // the next reconnect wraps around to the first
      session.abort("returning to the preferred endpoint");
    }
  }

  public void stop() {
    stopped = true;
    disconnect("leaves");
  }

  private synchronized void disconnect(String reason) {
    if (session != null) {
      session.abort(reason);
    }
  }

  /** Closes the connection if a response is overdue. */
  void checkTimeouts() {
    if (isOnline()
        && (unacked.isOverdue(RESPONSE_TIMEOUT_NANOS)
            || roomSync.isOverdue(RESPONSE_TIMEOUT_NANOS))) {
      disconnect("response timed out");
    }
  }

  // --- sending

  /** Sends a new message to a room. Returns false if the device cannot send now. */
  public boolean sendMessage(int room) {
    return enqueue(open -> unacked.sendNew(open, room));
  }

  /** Requests a page of a room, like a client that has not noticed its removal. */
  void requestPage(int room) {
    enqueue(open -> roomSync.requestPage(open, room));
  }

  /** Sends a typing indicator and a read marker for a room. */
  void sendSignals(int room) {
    long position = roomSync.position(room);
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
    enqueue(open -> liveEvents.publish(open, room, name, keep, count));
  }

  /** Also subscribes to this room's live events, like a client that has not noticed its removal. */
  void watch(int room) {
    enqueue(open -> liveEvents.subscribe(open, room));
  }

  /** Makes the device a slow consumer that stalls during bursts. */
  void readSlowly() {
    liveEvents.readSlowly();
  }

  /** Drops the connection, which triggers a reconnect. */
  void reconnect() {
    disconnect("reconnecting");
  }

  /** Returns the connection number, or -1 while offline. */
  synchronized int connection() {
    return online && session != null ? session.number : -1;
  }

  /** Returns the retained values of each room as known to this device. */
  Map<Integer, Map<String, Long>> retainedValues() {
    return liveEvents.retainedValues();
  }

  private synchronized boolean enqueue(DeviceConnection.WriteTask writing) {
    if (!online
        || session == null
        || unacked.isFull()
        || session.queuedWrites() > MAX_QUEUED_WRITES) {
      return false;
    }
    session.enqueue(writing);
    return true;
  }

  // --- receiving; always on the device's thread

  private void handle(DeviceConnection open, ServerFrame frame) {
    switch (frame) {
      case ServerFrame.Welcome welcome -> onWelcome(open, welcome);
      case ServerFrame.Ack ack -> unacked.onAck(open, ack);
      case ServerFrame.Live live -> roomSync.onMessage(open, live.message());
      case ServerFrame.SyncPage page -> roomSync.onPage(open, page);
      case ServerFrame.Refusal refusal -> onRejected(open, refusal);
      case ServerFrame.RoomChange change -> onRoomChange(open, change);
      case ServerFrame.Read read -> onSignal(open, read.roomId(), "read", read.seq());
      case ServerFrame.Typing typing -> onSignal(open, typing.roomId(), "typing", 0);
      case ServerFrame.Reconnect reconnect ->
          world.schedule(reconnect.afterMs(), () -> open.abort("reconnect requested"));
      case ServerFrame.Presence presence -> {}
      case ServerFrame.Pong pong -> {}
      case ServerFrame.Unknown unknown -> {}
    }
  }

  private void onWelcome(DeviceConnection open, ServerFrame.Welcome welcome) {
    Map<Integer, Long> newest = new TreeMap<>();
    for (ServerFrame.RoomPosition position : welcome.rooms()) {
      Integer room = world.room(position.roomId());
      if (room != null) {
        newest.put(room, position.lastSeq());
      }
    }
    write(at -> new Event.Welcome(at, open.number, welcome.serverId(), newest));
    newest.forEach((room, seq) -> roomSync.updateLatest(open, room, seq));
    world.register(welcome.sessionId(), open.number);
    liveEvents.subscribeAll(open, newest.keySet());
    unacked.resendAll(open);
    synchronized (this) {
      online = true;
    }
  }

  private void onRejected(DeviceConnection open, ServerFrame.Refusal refusal) {
    String clientId = refusal.clientId();
    if (clientId != null) {
      unacked.onRejected(open, clientId, refusal);
    } else if (!DeviceLiveEvents.isLiveEventRejection(refusal)) {
      roomSync.onRejected(open, refusal);
    }
  }

  private void onRoomChange(DeviceConnection open, ServerFrame.RoomChange change) {
    Integer room = world.room(change.roomId());
    if (room != null) {
      write(at -> new Event.RoomChangeReceived(at, open.number, room, change.change()));
      if (change.change().equals("added")) {
        roomSync.requestPage(open, room);
        open.enqueue(writer -> liveEvents.subscribe(writer, room));
      } else if (change.change().equals("removed")) {
        liveEvents.onRemoved(room);
      }
    }
  }

  private void onSignal(DeviceConnection open, String roomId, String kind, long seq) {
    Integer room = world.room(roomId);
    if (room != null) {
      write(at -> new Event.Signal(at, open.number, room, kind, seq));
    }
  }

  private void write(LongFunction<Event> event) {
    world.journal().write(event);
  }
}
