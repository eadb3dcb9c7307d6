package io.kodama.feature.search;

import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.postgres.Part;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.core.store.postgres.Remote;
import io.kodama.core.store.postgres.Rows;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.SearchKey;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The PostgreSQL implementation of {@link SearchStore}. */
public final class PostgresSearchStore implements SearchStore {

  private static final Sql EDITION = Sql.of("search", "index_edition");
  private static final Sql RENEW = Sql.of("search", "renew_indexes");
  private static final Sql MOVED = Sql.of("search", "moved_rooms");
  private static final Sql NEW = Sql.of("search", "new_messages");
  private static final Sql CHANGED = Sql.of("search", "changed_messages");
  private static final Sql ROOMS = Sql.of("search", "rooms_of_searcher");
  private static final Sql CALLED = Sql.of("search", "called_users");
  private static final Sql VISIBLE = Sql.of("search", "visible_messages");

  private static final Sql MEMBER_OF = Sql.of("remote", "rooms_of_member");

  /** Must match the limit in the SQL statements. */
  private static final int MOST_OF_A_RANGE = 10_000;

  private final PostgresDatabase database;

  public PostgresSearchStore(PostgresDatabase database) {
    this.database = database;
  }

  @Override
  public long edition() {
    return database.autocommit(
        "look whether the search index is to be built anew",
        connection -> {
          try (Query statement = EDITION.on(connection)) {
            return statement.one(row -> row.getLong(1)).orElse(0L);
          }
        });
  }

  @Override
  public void renewIndexes() {
    database.autocommit(
        "have the search index built anew",
        connection -> {
          try (Query statement = RENEW.on(connection)) {
            return statement.update();
          }
        });
  }

  private record Row(@Nullable RoomId room, RoomHead head, String mark) {}

  @Override
  public Moved moved(@Nullable String mark) {
    List<Row> rows =
        database.autocommit(
            "look for new messages",
            connection -> {
              try (Query statement = MOVED.on(connection)) {
                statement.set("mark", mark);
                return statement.all(
                    row -> {
                      Long room = SqlValues.longOrNull(row, 1);
                      return new Row(
                          room == null ? null : new RoomId(room),
                          new RoomHead(row.getLong(2), row.getLong(3)),
                          row.getString(4));
                    });
              }
            });
    Map<RoomId, RoomHead> rooms = new HashMap<>();
    for (Row row : rows) {
      if (row.room() != null) {
        rooms.put(row.room(), row.head());
      }
    }
    return new Moved(rooms, rows.getFirst().mark());
  }

  @Override
  public List<Message> messages(Collection<Range> ranges) {
    Remote remote = database.remote();
    return remote == null ? read(NEW, ranges) : read(remote, ranges);
  }

  private static List<Message> read(Remote remote, Collection<Range> ranges) {
    List<Part.Asked> parts =
        ranges.stream()
            .map(
                range ->
                    Part.Asked.first(range.roomId(), range.after(), range.upTo(), MOST_OF_A_RANGE))
            .toList();
    return remote.rows().read(parts).stream().flatMap(part -> part.messages().stream()).toList();
  }

  @Override
  public List<Message> changed(Collection<Range> ranges) {
    List<Message> here = read(CHANGED, ranges);
    Remote remote = database.remote();
    if (remote == null || ranges.isEmpty()) {
      return here;
    }
    Map<RoomId, Long> reach = remote.changes().reach(ranges.stream().map(Range::roomId).toList());
    Set<RoomId> behind =
        ranges.stream()
            .filter(one -> reach.getOrDefault(one.roomId(), 0L) > one.after())
            .map(Range::roomId)
            .collect(Collectors.toSet());
    List<Message> all = new ArrayList<>(here);
    all.removeIf(message -> behind.contains(message.roomId()));
    ranges.stream()
        .filter(one -> behind.contains(one.roomId()))
        .forEach(
            one ->
                all.addAll(
                    remote
                        .changes()
                        .between(one.roomId(), one.after(), one.upTo(), MOST_OF_A_RANGE)));
    return all;
  }

  private List<Message> read(Sql sql, Collection<Range> ranges) {
    return ranges.isEmpty()
        ? List.of()
        : database.autocommit(
            "read messages for the search",
            connection -> {
              try (Query statement = sql.on(connection)) {
                statement.setLongs("room_ids", ranges, range -> range.roomId().value());
                statement.setLongs("after", ranges, Range::after);
                statement.setLongs("up_to", ranges, Range::upTo);
                return statement.all(Rows::changedMessage);
              }
            });
  }

  @Override
  public List<Place> rooms(UserId user, boolean isCompanyNamed) {
    return database.autocommit(
        "read where user " + user + " may search",
        connection -> {
          try (Query statement = ROOMS.on(connection)) {
            statement.set("user_id", user.value());
            statement.set("company", isCompanyNamed);
            return statement.all(row -> new Place(new RoomId(row.getLong(1)), row.getString(2)));
          }
        });
  }

  private record Called(UserId user, boolean justSo) {}

  @Override
  public Set<UserId> called(String name) {
    String part = SearchKey.part(name);
    if (part.isEmpty()) {
      return Set.of();
    }
    List<Called> found =
        database.read(
            "look for people by name",
            connection -> {
              try (Query statement = CALLED.on(connection)) {
                statement.set("name", part);
                return statement.all(
                    row -> new Called(new UserId(row.getLong(1)), row.getBoolean(2)));
              }
            });
    boolean any = found.stream().anyMatch(Called::justSo);
    Set<UserId> users = new HashSet<>();
    found.stream().filter(one -> one.justSo() || !any).forEach(one -> users.add(one.user()));
    return users;
  }

  @Override
  public List<Message> visible(UserId reader, List<MessagePlace> places) {
    Remote remote = database.remote();
    if (remote != null && !places.isEmpty()) {
      return visible(remote, reader, places);
    }
    return places.isEmpty()
        ? List.of()
        : database.autocommit(
            "read what was found for user " + reader,
            connection -> {
              try (Query statement = VISIBLE.on(connection)) {
                statement.set("reader", reader.value());
                statement.setLongs("room_ids", places, place -> place.roomId().value());
                statement.setLongs("seqs", places, MessagePlace::seq);
                return statement.all(Rows::changedMessage);
              }
            });
  }

  private List<Message> visible(Remote remote, UserId reader, List<MessagePlace> places) {
    Set<RoomId> rooms =
        database.autocommit(
            "read where user " + reader + " is a member",
            connection -> {
              try (Query statement = MEMBER_OF.on(connection)) {
                statement.set("user_id", reader.value());
                statement.setLongs("room_ids", places, place -> place.roomId().value());
                return Set.copyOf(statement.all(row -> new RoomId(row.getLong(1))));
              }
            });
    Map<MessagePlace, Message> messages =
        remote.rows().at(places.stream().filter(place -> rooms.contains(place.roomId())).toList());
    return places.stream().map(messages::get).filter(Objects::nonNull).toList();
  }
}
