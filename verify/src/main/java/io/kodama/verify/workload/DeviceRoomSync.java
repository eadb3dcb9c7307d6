package io.kodama.verify.workload;

import io.kodama.client.SeqCursor;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.Message;
import io.kodama.client.frame.ServerFrame;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.MessageRow;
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
final class DeviceRoomSync {

  private static final int PAGE_SIZE = 200;

  private final RunContext world;
  private final SimulatedUser person;
  private final BiConsumer<Integer, MessageRow> messageListener;
  private final Map<Integer, RoomSyncState> states = new HashMap<>();

  /**
   * @param messageListener called on the device's thread for every message it receives
   */
  DeviceRoomSync(
      RunContext world, SimulatedUser person, BiConsumer<Integer, MessageRow> messageListener) {
    this.world = world;
    this.person = person;
    this.messageListener = messageListener;
  }

  private RoomSyncState state(int room) {
    return states.computeIfAbsent(room, any -> new RoomSyncState());
  }

  synchronized long position(int room) {
    return state(room).cursor.position();
  }

  /**
   * Returns whether a request on the current connection has been pending for longer than the
   * timeout.
   */
  synchronized boolean isOverdue(long timeoutNanos) {
    long since = world.journal().now() - TimeUnit.NANOSECONDS.toMicros(timeoutNanos);
    return states.values().stream()
        .anyMatch(state -> state.requestedAt != RoomSyncState.IDLE && state.requestedAt < since);
  }

  /** Abandons all pending requests after a disconnect. */
  synchronized void onDisconnected() {
    for (RoomSyncState state : states.values()) {
      state.requestedAt = RoomSyncState.IDLE;
      state.requestAgain = false;
    }
  }

  // --- live messages

  void onMessage(DeviceConnection open, Message message) {
    Integer room = world.room(message.roomId());
    if (room != null) {
      MessageRow row = world.row(message);
      world.journal().write(at -> new Event.Received(at, open.number, room, row));
      accept(room, row);
      updateLatest(open, room, row.seq());
    }
  }

  private void accept(int room, MessageRow row) {
    synchronized (this) {
      state(room).cursor.take(row.seq());
    }
    messageListener.accept(room, row);
  }

  /** Records that the room has messages up to {@code seq}, and requests any that are missing. */
  void updateLatest(DeviceConnection open, int room, long seq) {
    boolean behind;
    synchronized (this) {
      SeqCursor cursor = state(room).cursor;
      cursor.heardOf(seq);
      behind = cursor.isBehind();
    }
    if (behind) {
      requestPage(open, room);
    }
  }

  // --- requests

  /** Allows one pending request per room, because a response does not identify its request. */
  synchronized void requestPage(DeviceConnection open, int room) {
    RoomSyncState state = state(room);
    if (state.requestedAt != RoomSyncState.IDLE) {
      state.requestAgain = true;
      return;
    }
    state.requestAgain = false;
    state.requestedAt = world.journal().now();
    open.enqueue(writer -> sendRequest(writer, room));
  }

  /** Runs on the writer thread. */
  private void sendRequest(DeviceConnection open, int room) throws IOException {
    long after = begin(room);
    Event.PageRequested asked =
        world
            .journal()
            .write(at -> new Event.PageRequested(at, open.number, person.number(), room, after));
    setRequestedAt(room, asked.at());
    open.send(new ClientFrame.Sync(world.roomId(room), after, PAGE_SIZE));
  }

  private synchronized long begin(int room) {
    RoomSyncState state = state(room);
    state.afterSeq = state.cursor.position();
    return state.afterSeq;
  }

  private synchronized void setRequestedAt(int room, long at) {
    state(room).requestedAt = at;
  }

  // --- responses

  void onPage(DeviceConnection open, ServerFrame.SyncPage page) {
    Integer room = world.room(page.roomId());
    if (room == null) {
      return;
    }
    List<MessageRow> rows = page.messages().stream().map(world::row).toList();
    RoomSyncState request = pendingRequest(room);
    world
        .journal()
        .write(
            at ->
                new Event.Page(
                    at,
                    open.number,
                    person.number(),
                    room,
                    request.requestedAt,
                    request.afterSeq,
                    rows,
                    page.hasMore()));
    rows.forEach(row -> accept(room, row));
    if (completeRequest(room) || page.hasMore()) {
      requestPage(open, room);
    }
  }

  /** Returns a snapshot of the pending request. */
  private synchronized RoomSyncState pendingRequest(int room) {
    RoomSyncState copy = new RoomSyncState();
    copy.requestedAt = state(room).requestedAt;
    copy.afterSeq = state(room).afterSeq;
    return copy;
  }

  /** Clears the pending request and returns whether to send another. */
  private synchronized boolean completeRequest(int room) {
    state(room).requestedAt = RoomSyncState.IDLE;
    return state(room).requestAgain;
  }

  void onRejected(DeviceConnection open, ServerFrame.Refusal refusal) {
    Integer room = refusal.roomId() == null ? null : world.room(refusal.roomId());
    if (room == null) {
      return;
    }
    long asked = pendingRequest(room).requestedAt;
    if (asked == RoomSyncState.IDLE) {
      return; // the rejection was for a typing indicator or read marker
    }
    world
        .journal()
        .write(
            at ->
                new Event.PageRejected(
                    at, open.number, person.number(), room, asked, refusal.word()));
    boolean again = completeRequest(room);
    if (refusal.code().temporary()) {
      world.schedule(UnackedMessages.retryDelay(refusal), () -> requestPage(open, room));
    } else if (again) {
      requestPage(open, room);
    }
  }
}
