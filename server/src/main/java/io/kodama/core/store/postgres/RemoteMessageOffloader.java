package io.kodama.core.store.postgres;

import io.kodama.core.store.MemberReaction;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.RemoteMessageStore;
import io.kodama.core.store.postgres.RemoteReactionReader.ReactionFilter;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.StoreUnavailableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Moves messages, with all their changes, from the database to the external store.
 *
 * <ol>
 *   <li>Their positions are first queued for erasure, without a write number yet. This ensures that
 *       no copy remains of a message that fails to move and is later deleted in the database.
 *   <li>One transaction locks their rooms, removes those queue entries, writes the messages to the
 *       external store, reads them back and deletes their rows.
 * </ol>
 *
 * <p>An erasure cannot affect a message that has moved: the write number is allocated after the
 * queue entry is removed, so it is greater than that of any erasure ever sent for the position.
 */
final class RemoteMessageOffloader {

  private static final Sql CLAIM_DUE_OFFLOADS = Sql.of("claim_due_offloads");
  private static final Sql FIND_MESSAGES_AT = Sql.of(ChangeBatch.class, "find_messages_at");
  private static final Sql ANNOUNCE_MOVE = Sql.of("announce_move");
  private static final Sql IS_ACCEPTING_WRITES = Sql.of("is_accepting_writes");
  private static final Sql CLAIM_ANNOUNCED_MESSAGES = Sql.of("claim_announced_messages");
  private static final Sql POSTPONE_OFFLOAD = Sql.of("postpone_offload");

  private static final Sql DELETE =
      Sql.combine(
          Sql.of("begin_move"),
          Sql.of("record_move"),
          Sql.of("retain_details"),
          Sql.of("delete_details"),
          Sql.of("delete_moved_messages"));

  /** Small enough that writers in the rooms wait only a few hundredths of a second. */
  static final int BATCH_SIZE = 1_000;

  private static final int MAX_ROOMS_PER_TRANSACTION = 20;

  private final ChatDatabase database;
  private final RemoteTier remote;

  RemoteMessageOffloader(RemoteTier remote) {
    this.database = remote.database();
    this.remote = remote;
  }

  /**
   * Moves a batch of messages whose time in the database has expired. Returns whether more may be
   * due.
   */
  boolean offloadBatch() {
    if (!remote.acceptsNewMessages()) {
      return false;
    }
    List<MessageRowKey> due =
        database
            .query(CLAIM_DUE_OFFLOADS)
            .set("stay", remote.localRetention().toMillis())
            .set("limit", BATCH_SIZE)
            .all(row -> MessageRowKey.of(Rows.position(row)));
    due.stream().collect(Collectors.groupingBy(MessageRowKey::room)).values().stream()
        .gather(Gatherers.windowFixed(MAX_ROOMS_PER_TRANSACTION))
        .forEach(rooms -> move(rooms.stream().flatMap(List::stream).toList()));
    return due.size() == BATCH_SIZE;
  }

  /**
   * Moves messages. Those that must stay are checked again the next day.
   *
   * @return the number of messages moved
   */
  int move(List<MessageRowKey> positions) {
    int moved = 0;
    for (var batch : ReadBudget.batches(positions, this::measure)) {
      moved += moveBatch(batch.keys());
    }
    return moved;
  }

  /**
   * Reads the messages only for their size. The budget cannot limit the claim, which also writes.
   */
  private int measure(List<MessageRowKey> positions) {
    return MessageRowKey.bind(database.query(FIND_MESSAGES_AT), "room_ids", "seqs", positions)
        .all(_ -> true)
        .size();
  }

  private int moveBatch(List<MessageRowKey> positions) {
    MessageRowKey.bind(database.write(ANNOUNCE_MOVE), "room_ids", "seqs", positions).update();
    return database.transact(
        "move " + positions.size() + " messages", connection -> move(connection, positions));
  }

  private int move(Connection connection, List<MessageRowKey> positions) throws SQLException {
    Set<RoomId> rooms = positions.stream().map(MessageRowKey::room).collect(Collectors.toSet());
    RemoteMessageLoader.lockRooms(connection, rooms);
    if (!acceptsWrites(connection)) {
      return 0;
    }
    List<Message> messages =
        MessageRowKey.bind(CLAIM_ANNOUNCED_MESSAGES.on(connection), "room_ids", "seqs", positions)
            .all(Rows::messageWithDetails);
    Set<MessageRowKey> moved = messages.stream().map(MessageRowKey::of).collect(Collectors.toSet());
    if (!moved.isEmpty()) {
      copy(connection, messages);
      execute(connection, DELETE, moved);
    }
    List<MessageRowKey> others =
        positions.stream().filter(position -> !moved.contains(position)).toList();
    if (!others.isEmpty()) {
      execute(connection, POSTPONE_OFFLOAD, others);
    }
    return moved.size();
  }

  /**
   * Call this after locking the rooms: a migration back to the database waits for transactions that
   * already hold locks.
   */
  private static boolean acceptsWrites(Connection connection) throws SQLException {
    return IS_ACCEPTING_WRITES.on(connection).single(row -> row.getBoolean(1));
  }

  private void copy(Connection connection, List<Message> messages) throws SQLException {
    List<MessagePosition> positions = new ArrayList<>(messages.size());
    List<MessagePosition> changed = new ArrayList<>();
    for (Message message : messages) {
      positions.add(MessagePosition.of(message));
      if (message.revision().rev() > 0) {
        changed.add(positions.getLast());
      }
    }
    Map<MessagePosition, List<MemberReaction>> reactions =
        RemoteReactionReader.readLocal(connection, changed, ReactionFilter.ALL);
    reactions.values().removeIf(List::isEmpty);
    RemoteMessageStore store = remote.withDeadline().store();
    store.put(WriteNumberAllocator.next(connection), messages, reactions);
    if (!new HashSet<>(store.readAt(positions)).containsAll(messages)
        || (!reactions.isEmpty() && !store.readReactions(reactions.keySet()).equals(reactions))) {
      String failure = "moved messages differ when read back, starting at " + positions.getFirst();
      throw new StoreUnavailableException(failure, new IllegalStateException(failure));
    }
  }

  private static void execute(Connection connection, Sql sql, Collection<MessageRowKey> positions)
      throws SQLException {
    MessageRowKey.bind(sql.on(connection), "room_ids", "seqs", positions).run();
  }
}
