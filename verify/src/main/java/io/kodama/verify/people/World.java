package io.kodama.verify.people;

import io.kodama.client.frame.Message;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.Journal;
import io.kodama.verify.history.Row;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * State shared by all simulated users of a run: the event log, the numbering of users, rooms,
 * connections and messages, and a timer. Thread-safe.
 */
public final class World implements AutoCloseable {

  private final Journal journal;
  private final Numbers numbers;
  private final Map<String, Integer> users = new ConcurrentHashMap<>();
  private final Map<String, Integer> rooms = new ConcurrentHashMap<>();
  private final Map<Integer, String> roomIds = new ConcurrentHashMap<>();
  private final AtomicInteger connections = new AtomicInteger();
  private final Map<String, Integer> sessions = new ConcurrentHashMap<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("verify-timer").daemon().factory());

  public World(Journal journal, Numbers numbers) {
    this.journal = journal;
    this.numbers = numbers;
  }

  public Journal journal() {
    return journal;
  }

  public Numbers numbers() {
    return numbers;
  }

  int newConnection() {
    return connections.getAndIncrement();
  }

  /** Returns the number that the next connection will get. */
  int nextConnection() {
    return connections.get();
  }

  /** Registers a connection's {@code session_id}. */
  void enter(String session, int connection) {
    sessions.put(session, connection);
  }

  /** Returns a connection's number, or {@link Event#HTTP} if it is not from this run. */
  int connection(@Nullable String session) {
    return session == null ? Event.HTTP : sessions.getOrDefault(session, Event.HTTP);
  }

  void enter(Person person) {
    users.put(person.userId(), person.number());
    journal.write(at -> new Event.User(at, person.number(), person.userId()));
  }

  void enter(int room, String id, List<Integer> members) {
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

  Row row(Message message) {
    return new Row(
        message.seq(),
        users.getOrDefault(message.userId(), -1),
        numbers.number(message.clientId()),
        Long.parseLong(message.messageId()),
        Numbers.sum(message.messageType(), message.content()));
  }

  /** Schedules a short task. Does nothing once the run has ended. */
  void later(long millis, Runnable task) {
    if (!timer.isShutdown()) {
      timer.schedule(task, millis, TimeUnit.MILLISECONDS);
    }
  }

  boolean isClosed() {
    return timer.isShutdown();
  }

  void every(long millis, Runnable task) {
    timer.scheduleWithFixedDelay(task, millis, millis, TimeUnit.MILLISECONDS);
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
