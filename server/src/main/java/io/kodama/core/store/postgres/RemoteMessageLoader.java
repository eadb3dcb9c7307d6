package io.kodama.core.store.postgres;

import io.kodama.core.store.MemberReaction;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.RemoteChunkReader;
import io.kodama.core.store.RemoteMessageStore;
import io.kodama.core.store.postgres.columns.MessageColumnBinder;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Moves messages from the external store into the database before they are changed, replied to or
 * saved. They get the same rows as without an external store, so all statements work on them
 * unchanged. Their external copies are then erased ({@link RemoteStoreCleanup}), and later they are
 * moved back ({@link RemoteMessageOffloader}).
 */
final class RemoteMessageLoader {

  private static final Sql LOCK = Sql.of(RemoteAppendBatch.class, "lock_rooms");
  private static final Sql FIND_MISSING_MESSAGES = Sql.of("find_missing_messages");
  private static final Sql INSERT_MESSAGES = Sql.of(RemoteAppendBatch.class, "insert_messages");
  private static final Sql SCHEDULE_OFFLOAD = Sql.of(RemoteAppendBatch.class, "schedule_offload");

  private static final Sql DETAILS =
      Sql.combine(Sql.of("insert_details"), Sql.of(ReactionBatch.class, "upsert_reactions"));

  private final RemoteChunkReader store;

  RemoteMessageLoader(RemoteMessageStore store) {
    this.store = new RemoteChunkReader(store, MessageFields.ALL);
  }

  /** Ensures that messages are in the database until the transaction ends. Locks their rooms. */
  void ensureLocal(Connection connection, Collection<MessageRowKey> positions) throws SQLException {
    lockRooms(connection, positions.stream().map(MessageRowKey::room).collect(Collectors.toSet()));
    loadMissing(connection, positions);
  }

  static void lockRooms(Connection connection, Collection<RoomId> rooms) throws SQLException {
    LOCK.on(connection).setLongs("locked_rooms", rooms, RoomId::value).run();
  }

  /**
   * Loads the given messages that are not in the database, and the root messages of their threads.
   * Their rooms must be locked.
   *
   * @return whether any message was loaded
   */
  boolean loadMissing(Connection connection, Collection<MessageRowKey> positions)
      throws SQLException {
    List<MessagePosition> missing =
        positions.isEmpty() ? List.of() : findMissing(connection, positions);
    List<Message> messages = missing.isEmpty() ? List.of() : store.readAt(missing);
    if (!messages.isEmpty()) {
      insertRows(connection, messages);
      MessageRowKey.bind(
              SCHEDULE_OFFLOAD.on(connection),
              "room_ids",
              "seqs",
              messages.stream().map(MessageRowKey::of).toList())
          .update();
    }
    return !messages.isEmpty();
  }

  private static List<MessagePosition> findMissing(
      Connection connection, Collection<MessageRowKey> positions) throws SQLException {
    return MessageRowKey.bind(FIND_MISSING_MESSAGES.on(connection), "room_ids", "seqs", positions)
        .all(Rows::position);
  }

  /** Inserts the rows of messages that have none. Their rooms must be locked. */
  void insertRows(Connection connection, List<Message> messages) throws SQLException {
    long writeNumber = WriteNumberAllocator.next(connection);
    Query statement = INSERT_MESSAGES.on(connection);
    MessageColumnBinder.bind(statement, messages);
    statement.set("number", writeNumber);
    statement.update();
    List<Message> detailed = messages.stream().filter(message -> !message.isPlain()).toList();
    if (!detailed.isEmpty()) {
      Map<MessagePosition, List<MemberReaction>> reactions = readReactions(detailed);
      Query details = DETAILS.on(connection);
      MessageColumnBinder.bindDetails(details, detailed);
      MessageColumnBinder.bindReactions(details, reactions);
      details.run();
    }
  }

  private Map<MessagePosition, List<MemberReaction>> readReactions(List<Message> messages) {
    List<MessagePosition> positions =
        messages.stream()
            .filter(message -> message.revision().rev() > 0 && !message.isDeleted())
            .map(MessagePosition::of)
            .toList();
    return positions.isEmpty() ? Map.of() : store.readReactions(positions);
  }
}
