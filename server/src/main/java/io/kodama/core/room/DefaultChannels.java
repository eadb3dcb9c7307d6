package io.kodama.core.room;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The public channels that every new account joins, except for guests and bots. */
public record DefaultChannels(Database database) {
  private static final Sql LIST = Sql.of("list_default_channels");
  private static final Sql LOCK_CHOICE = Sql.of("lock_choice");
  private static final Sql LOCK_CHANNELS = Sql.of("lock_channels");
  private static final Sql REPLACE = Sql.of("replace_default_channels");
  private static final Sql LOCK_WITH = Sql.of("lock_with_default_channels");
  private static final Sql JOIN = Sql.of("join_default_channels");

  /** New accounts skip a channel while it is archived. */
  public record DefaultChannel(RoomId roomId, String name, boolean archived) {}

  private record Joined(RoomId room, UserId user) {}

  public List<DefaultChannel> list() {
    return database.autocommit("list default channels", DefaultChannels::read);
  }

  private static List<DefaultChannel> read(Connection connection) throws SQLException {
    return LIST.on(connection)
        .all(
            row ->
                new DefaultChannel(
                    new RoomId(row.getLong(1)), row.getString(2), row.getBoolean(3)));
  }

  /** Replaces and returns the list. Returns empty if one of the rooms is not a channel. */
  public Optional<List<DefaultChannel>> replace(Set<RoomId> rooms, Instant now) {
    return database.transact(
        "choose default channels",
        connection -> {
          LOCK_CHOICE.on(connection).run();
          if (lock(connection, LOCK_CHANNELS, rooms).size() != rooms.size()) {
            return Optional.empty();
          }
          List<RoomId> before = read(connection).stream().map(DefaultChannel::roomId).toList();
          REPLACE.on(connection).setLongs("room_ids", rooms, RoomId::value).update();
          if (!rooms.equals(Set.copyOf(before))) {
            new AuditLogWriter(connection, now)
                .add(
                    Action.SETTINGS_CHANGED
                        .on("")
                        .changed("default_channels", before, List.copyOf(rooms)));
          }
          return Optional.of(read(connection));
        });
  }

  /** Locks the default channels together with other rooms that the transaction will join. */
  public static void lockWith(Connection connection, List<RoomId> others) throws SQLException {
    LOCK_WITH.on(connection).setLongs("room_ids", others, RoomId::value).run();
  }

  private static List<RoomId> lock(Connection connection, Sql sql, Set<RoomId> rooms)
      throws SQLException {
    return sql.on(connection)
        .setLongs("room_ids", rooms, RoomId::value)
        .all(row -> new RoomId(row.getLong(1)));
  }

  /**
   * Adds accounts that this transaction has created, after it has marked the guests among them. A
   * batch of several accounts writes no join events, which would flood the channels.
   *
   * @return the channels that gained a member
   */
  public static List<RoomId> join(
      Connection connection, Collection<UserId> users, AuditLogWriter audit, Instant now)
      throws SQLException {
    List<RoomId> rooms = users.isEmpty() ? List.of() : lock(connection, LOCK_WITH, Set.of());
    if (rooms.isEmpty()) {
      return rooms;
    }
    List<Joined> joined =
        JOIN.on(connection)
            .setLongs("room_ids", rooms, RoomId::value)
            .setLongs("user_ids", users, UserId::value)
            .set("now", now)
            .all(row -> new Joined(new RoomId(row.getLong(1)), new UserId(row.getLong(2))));
    if (users.size() == 1) {
      for (Joined one : joined) {
        new RoomEventLog(connection, one.room()).recordJoin(one.user(), one.user(), now);
      }
    }
    audit.addAll(
        joined.stream()
            .map(one -> Action.MEMBER_ADDED.on(one.user()).in(one.room()).with("role", Role.MEMBER))
            .toList());
    return joined.stream().map(Joined::room).distinct().toList();
  }
}
