package io.kodama.feature.scheduled;

import io.kodama.feature.notifications.store.RequestNotifier;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;

/**
 * Pauses the series of an author who is gone, and passes each to another member of its room. The
 * erasure of an account can only run statements, so notifying the new owner is a separate step.
 * Thread-safe and blocking.
 */
record SeriesHandover(Database database, RequestNotifier notifier) {

  static final Sql HAND_OVER = Sql.of("hand_over_series");
  static final Sql ERASE_PREVIOUS_AUTHOR = Sql.of("erase_previous_author");

  private static final Sql MARK_ANNOUNCED = Sql.of("mark_series_announced");

  /** Returns whether a series changed. It stays with its author if no member can take it. */
  boolean handOver(UserId author) {
    return database.query(HAND_OVER).set("user_id", author).updateAny();
  }

  /** Notifies the owner once of all new series in a room. Returns false if there are none. */
  boolean announce(RoomId room, UserId owner) {
    return database.transact(
        "announce a paused series",
        connection -> {
          boolean isNew =
              MARK_ANNOUNCED.on(connection).set("room_id", room).set("user_id", owner).updateAny();
          if (isNew) {
            notifier.enqueuePausedSeries(connection, room, owner);
          }
          return isNew;
        });
  }
}
