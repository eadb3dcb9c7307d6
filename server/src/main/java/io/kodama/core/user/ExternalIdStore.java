package io.kodama.core.user;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Map.Entry;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Maps the IDs that applications assign to their users and rooms to Kodama IDs. Thread-safe; calls
 * block.
 */
public record ExternalIdStore(ChatDatabase database) {

  private static final Sql CLAIM = Sql.of("claim_external_ids");
  private static final Sql FIND = Sql.of("find_external_ids");
  private static final Sql MOVE = Sql.of("move_room_external_id");
  private static final Sql FIND_SENDER = Sql.of("find_sender_ids");

  /** The external IDs of a message's room and author. Each is null if there is none. */
  public record Sender(@Nullable String roomExternalId, @Nullable String userExternalId) {
    public static final Sender UNKNOWN = new Sender(null, null);
  }

  public Sender findSender(RoomId room, UserId user) {
    return database
        .query(FIND_SENDER)
        .set("room_id", room)
        .set("user_id", user)
        .single(Query.mapTo(Sender.class));
  }

  public Optional<UserId> findUser(String externalId) {
    return find(Kind.USER, List.of(externalId)).values().stream().findAny().map(UserId::new);
  }

  public Optional<RoomId> findRoom(String externalId) {
    return find(Kind.ROOM, List.of(externalId)).values().stream().findAny().map(RoomId::new);
  }

  /** Returns the Kodama IDs of the known external IDs. */
  public Map<String, Long> find(Kind kind, Collection<String> externalIds) {
    return externalIds.isEmpty()
        ? Map.of()
        : database.autocommit(
            "find external IDs", connection -> find(connection, kind, externalIds));
  }

  static Map<String, Long> find(Connection connection, Kind kind, Collection<String> externalIds)
      throws SQLException {
    return FIND.on(connection)
        .set("kind", toColumnValue(kind))
        .setTexts("external_ids", externalIds, id -> id)
        .toMap(row -> row.getString(1), row -> row.getLong(2));
  }

  /**
   * Links each pair of IDs, unless one of them is already linked.
   *
   * @param ids Kodama IDs by external ID
   * @return the resulting mappings, without those whose Kodama ID belongs to another external ID
   */
  public Map<String, Long> claim(Kind kind, Map<String, Long> ids) {
    if (ids.isEmpty()) {
      return Map.of();
    }
    return database.transact(
        "claim external IDs",
        connection -> {
          insert(connection, kind, ids);
          return find(connection, kind, ids.keySet());
        });
  }

  /** Gives the external ID of one room to another, unless that has its own. */
  public void move(RoomId from, RoomId to) {
    database.query(MOVE).set("from_id", from).set("to_id", to).update();
  }

  static void insert(Connection connection, Kind kind, Map<String, Long> ids) throws SQLException {
    List<Entry<String, Long>> pairs = List.copyOf(ids.entrySet());
    CLAIM
        .on(connection)
        .set("kind", toColumnValue(kind))
        .setTexts("external_ids", pairs, Entry::getKey)
        .setLongs("ids", pairs, Entry::getValue)
        .update();
  }

  private static String toColumnValue(Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  /** The kind of entity that an external ID refers to. */
  public enum Kind {
    USER,
    ROOM
  }
}
