package io.kodama.bench.workday;

import io.kodama.client.SeqCursor;

/** What one user's web app knows about one room. */
final class RoomState {

  final LiveRoom room;
  final SeqCursor cursor;

  /** The newest message of the main timeline, which excludes thread replies. */
  long newestSeq;

  /** The highest read marker that the user has sent. */
  long readSeq;

  /** The highest read marker that the server has confirmed. */
  long confirmedReadSeq;

  /** The thread whose replies no longer cause a refetch, or 0. Only used with an older server. */
  long seenThread;

  /** Whether the members, pins and events are refetched on the next open, as after a reconnect. */
  boolean stale;

  boolean syncing;

  RoomState(LiveRoom room, int user, boolean stale) {
    this.room = room;
    this.cursor = new SeqCursor(room.stored.history());
    this.newestSeq = room.stored.history();
    this.readSeq = room.stored.initialReadSeq(user);
    this.confirmedReadSeq = readSeq;
    this.stale = stale;
    this.seenThread = stale ? 0 : room.newestThread;
  }

  long id() {
    return room.stored.id();
  }

  int size() {
    return room.stored.members().size();
  }
}
