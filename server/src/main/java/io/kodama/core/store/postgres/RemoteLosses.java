package io.kodama.core.store.postgres;

import io.kodama.core.store.ChangeStore.Change;
import io.kodama.core.store.ChangeStore.Wanted;
import io.kodama.core.store.MessagePlace;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.MessageText;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * Replaces messages that are in neither store. Because {@code seq} must have no gaps, each position
 * gets a placeholder, which is then deleted like any message so that clients and the search index
 * are notified. A placeholder has the timestamp of the preceding message and an author without an
 * account. Bound to one connection.
 */
final class RemoteLosses {

  private static final Sql BEGINNING = Sql.of("remote_moves", "beginning_of_room");
  private static final Sql MARK_DELETED = Sql.of("remote_moves", "mark_deleted");

  private static final UserId NOBODY = new UserId(Long.MAX_VALUE);

  private final Connection connection;
  private final Remote remote;
  private final LongSupplier ids;

  /**
   * Creates an instance.
   *
   * @param remote the view for this transaction
   */
  RemoteLosses(Connection connection, Remote remote, LongSupplier ids) {
    this.connection = connection;
    this.remote = remote;
    this.ids = ids;
  }

  /**
   * Returns a key that increases with {@code seq} within a room, which is normally the message ID.
   * A placeholder has a new ID, so its client ID stores the key of the preceding message.
   */
  static long order(Message message) {
    return message.userId().equals(NOBODY)
        ? message.clientId().getMostSignificantBits()
        : message.messageId().value();
  }

  /**
   * Replaces the lost messages in a range.
   *
   * @param part a range of a locked room that has no gaps before the range
   * @return the number of messages replaced
   */
  int giveUp(Part.Asked part, Instant now) throws SQLException {
    List<Message> placeholders = new ArrayList<>();
    for (MessagePlace place : remote.rows().lost(connection, part)) {
      boolean follows = !placeholders.isEmpty() && placeholders.getLast().seq() == place.seq() - 1;
      placeholders.add(
          placeholder(place, follows ? Moment.of(placeholders.getLast()) : before(place)));
    }
    if (!placeholders.isEmpty()) {
      remote.arrivals().admit(connection, placeholders);
      try (Query statement = MARK_DELETED.on(connection)) {
        statement.set("room_id", part.room().value());
        statement.setLongs("seqs", placeholders, Message::seq);
        statement.update();
      }
      new ChangeBatch(connection, remote)
          .apply(placeholders.stream().map(message -> deletion(message, now)).toList());
    }
    return placeholders.size();
  }

  private record Moment(long order, Instant time) {

    static Moment of(Message message) {
      return new Moment(RemoteLosses.order(message), message.timestamp());
    }
  }

  private Moment before(MessagePlace place) throws SQLException {
    RoomId room = place.roomId();
    if (place.seq() > 1) {
      List<MessagePlace> before = List.of(new MessagePlace(room, place.seq() - 1));
      return Moment.of(remote.rows().at(connection, before).iterator().next());
    }
    try (Query statement = BEGINNING.on(connection)) {
      statement.set("room_id", room.value());
      return statement.one(row -> new Moment(0, SqlValues.instant(row, 1))).orElseThrow();
    }
  }

  private Message placeholder(MessagePlace place, Moment moment) {
    return new Message(
        place.roomId(),
        place.seq(),
        new MessageId(ids.getAsLong()),
        NOBODY,
        new UUID(moment.order(), place.seq()),
        MessageText.DEFAULT_TYPE,
        Message.DELETED_CONTENT,
        moment.time());
  }

  private static Wanted deletion(Message message, Instant now) {
    return new Wanted(
        message.roomId(), message.seq(), NOBODY, new Change.Delete(), false, Instant.EPOCH, now);
  }
}
