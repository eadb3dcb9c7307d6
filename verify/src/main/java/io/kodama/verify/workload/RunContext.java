package io.kodama.verify.workload;

import io.kodama.client.frame.Message;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.EventLog;
import io.kodama.verify.history.MessageRow;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * State shared by all simulated users of a run: the event log, the numbering of users, rooms,
 * connections and messages, and a timer. Thread-safe.
 */
public final class RunContext implements AutoCloseable {

  private final EventLog journal;
  private final MessageNumbers numbers;
  private final Intensity intensity;
  private final Map<String, Integer> users = new ConcurrentHashMap<>();
  private final Map<String, Integer> rooms = new ConcurrentHashMap<>();
  private final Map<Integer, String> roomIds = new ConcurrentHashMap<>();
  private final AtomicInteger connections = new AtomicInteger();
  private final Map<String, Integer> sessions = new ConcurrentHashMap<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("verify-timer").daemon().factory());

  public RunContext(EventLog journal, MessageNumbers numbers, Intensity intensity) {
    this.journal = journal;
    this.numbers = numbers;
    this.intensity = intensity;
  }

  public EventLog journal() {
    return journal;
  }

  public MessageNumbers numbers() {
    return numbers;
  }

  Intensity intensity() {
    return intensity;
  }

  /** Waits between two actions of a user. {@code nanos} is the think time at full intensity. */
  void think(long nanos) {
    LockSupport.parkNanos(nanos * intensity.thinkTimeFactor);
  }

  int newConnection() {
    return connections.getAndIncrement();
  }

  /** Returns the number that the next connection will get. */
  int nextConnection() {
    return connections.get();
  }

  /** Registers a connection's {@code session_id}. */
  void register(String session, int connection) {
    sessions.put(session, connection);
  }

  /** Returns a connection's number, or {@link Event#HTTP} if it is not from this run. */
  int connection(@Nullable String session) {
    return session == null ? Event.HTTP : sessions.getOrDefault(session, Event.HTTP);
  }

  void register(SimulatedUser person) {
    users.put(person.userId(), person.number());
    journal.write(at -> new Event.User(at, person.number(), person.userId()));
  }

  void register(int room, String id, List<Integer> members) {
    rooms.put(id, room);
    roomIds.put(room, id);
    journal.write(at -> new Event.Room(at, room, id, members));
  }

  /** Returns a room's number, or null if it is not from this run. */
  @Nullable Integer room(String id) {
    return rooms.get(id);
  }

  String roomId(int room) {
    return roomIds.getOrDefault(room, "");
  }

  MessageRow row(Message message) {
    return new MessageRow(
        message.seq(),
        users.getOrDefault(message.userId(), -1),
        numbers.number(message.clientId()),
        Long.parseLong(message.messageId()),
        MessageNumbers.checksum(message.messageType(), message.content()));
  }

  /** Schedules a short task. Does nothing once the run has ended. */
  void schedule(long millis, Runnable task) {
    if (!timer.isShutdown()) {
      timer.schedule(task, millis, TimeUnit.MILLISECONDS);
    }
  }

  boolean isClosed() {
    return timer.isShutdown();
  }

  void scheduleRepeating(long millis, Runnable task) {
    timer.scheduleWithFixedDelay(task, millis, millis, TimeUnit.MILLISECONDS);
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
