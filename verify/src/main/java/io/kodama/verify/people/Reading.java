package io.kodama.verify.people;

import io.kodama.client.SeqCursor;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.Message;
import io.kodama.client.frame.ServerFrame;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.Row;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Tracks one device's position in each of its rooms, starting at the first message, and requests
 * missing messages. Thread-safe.
 */
final class Reading {

  private static final int PAGE = 200;

  private final World world;
  private final Person person;
  private final BiConsumer<Integer, Row> ear;
  private final Map<Integer, Place> places = new HashMap<>();

  /**
   * @param ear called on the device's thread for every message it receives
   */
  Reading(World world, Person person, BiConsumer<Integer, Row> ear) {
    this.world = world;
    this.person = person;
    this.ear = ear;
  }

  private Place place(int room) {
    return places.computeIfAbsent(room, any -> new Place());
  }

  synchronized long position(int room) {
    return place(room).cursor.position();
  }

  /**
   * Returns whether a request on the current connection has been pending for longer than the
   * timeout.
   */
  synchronized boolean overdue(long patienceNanos) {
    long since = world.journal().now() - TimeUnit.NANOSECONDS.toMicros(patienceNanos);
    return places.values().stream()
        .anyMatch(place -> place.asked != Place.IDLE && place.asked < since);
  }

  /** Abandons all pending requests after a disconnect. */
  synchronized void lost() {
    for (Place place : places.values()) {
      place.asked = Place.IDLE;
      place.again = false;
    }
  }

  // --- live messages

  void live(Session open, Message message) {
    Integer room = world.room(message.roomId());
    if (room != null) {
      Row row = world.row(message);
      world.journal().write(at -> new Event.Received(at, open.number, room, row));
      take(room, row);
      heardOf(open, room, row.seq());
    }
  }

  private void take(int room, Row row) {
    synchronized (this) {
      place(room).cursor.take(row.seq());
    }
    ear.accept(room, row);
  }

  /** Records that the room has messages up to {@code seq}, and requests any that are missing. */
  void heardOf(Session open, int room, long seq) {
    boolean behind;
    synchronized (this) {
      SeqCursor cursor = place(room).cursor;
      cursor.heardOf(seq);
      behind = cursor.isBehind();
    }
    if (behind) {
      ask(open, room);
    }
  }

  // --- requests

  /** Allows one pending request per room, because a response does not identify its request. */
  synchronized void ask(Session open, int room) {
    Place place = place(room);
    if (place.asked != Place.IDLE) {
      place.again = true;
      return;
    }
    place.again = false;
    place.asked = world.journal().now();
    open.enqueue(writer -> askNow(writer, room));
  }

  /** Runs on the writer thread. */
  private void askNow(Session open, int room) throws IOException {
    long after = begin(room);
    Event.Asked asked =
        world.journal().write(at -> new Event.Asked(at, open.number, person.number(), room, after));
    askedAt(room, asked.at());
    open.send(new ClientFrame.Sync(world.roomId(room), after, PAGE));
  }

  private synchronized long begin(int room) {
    Place place = place(room);
    place.askedAfter = place.cursor.position();
    return place.askedAfter;
  }

  private synchronized void askedAt(int room, long at) {
    place(room).asked = at;
  }

  // --- responses

  void page(Session open, ServerFrame.SyncPage page) {
    Integer room = world.room(page.roomId());
    if (room == null) {
      return;
    }
    List<Row> rows = page.messages().stream().map(world::row).toList();
    Place question = question(room);
    world
        .journal()
        .write(
            at ->
                new Event.Page(
                    at,
                    open.number,
                    person.number(),
                    room,
                    question.asked,
                    question.askedAfter,
                    rows,
                    page.hasMore()));
    rows.forEach(row -> take(room, row));
    if (answered(room) || page.hasMore()) {
      ask(open, room);
    }
  }

  /** Returns a snapshot of the pending request. */
  private synchronized Place question(int room) {
    Place copy = new Place();
    copy.asked = place(room).asked;
    copy.askedAfter = place(room).askedAfter;
    return copy;
  }

  /** Clears the pending request and returns whether to send another. */
  private synchronized boolean answered(int room) {
    place(room).asked = Place.IDLE;
    return place(room).again;
  }

  void refused(Session open, ServerFrame.Refusal refusal) {
    Integer room = refusal.roomId() == null ? null : world.room(refusal.roomId());
    if (room == null) {
      return;
    }
    long asked = question(room).asked;
    if (asked == Place.IDLE) {
      return; // the rejection was for a typing indicator or read marker
    }
    world
        .journal()
        .write(
            at ->
                new Event.PageRefused(
                    at, open.number, person.number(), room, asked, refusal.word()));
    boolean again = answered(room);
    if (refusal.code().temporary()) {
      world.later(Unacked.wait(refusal), () -> ask(open, room));
    } else if (again) {
      ask(open, room);
    }
  }
}
