package io.kodama.feature.search;

import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.MessageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.RemoteTier;
import io.kodama.core.store.postgres.Rows;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.NameSearchKey;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.runtime.ChangeSignal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The PostgreSQL implementation of {@link SearchStore}. */
public record PostgresSearchStore(ChatDatabase database) implements SearchStore {

  private static final Sql GET_INDEX_GENERATION = Sql.of("get_index_generation");
  private static final Sql INCREMENT_INDEX_GENERATION = Sql.of("increment_index_generation");
  private static final Sql CONFIRM_REBUILD = Sql.of("confirm_rebuild");
  private static final Sql FIND_CONFIRMATION = Sql.of("find_rebuild_confirmation");
  private static final Sql LIST_ACTIVE_ROOMS = Sql.of("list_active_rooms");
  private static final Sql LIST_NEW_MESSAGES = Sql.of("list_new_messages");
  private static final Sql LIST_CHANGED_MESSAGES = Sql.of("list_changed_messages");
  private static final Sql LIST_SEARCHABLE_ROOMS = Sql.of("list_searchable_rooms");
  private static final Sql FIND_USERS_BY_NAME = Sql.of("find_users_by_name");
  private static final Sql FIND_VISIBLE_MESSAGES = Sql.of("find_visible_messages");

  private static final Sql FILTER_MEMBER_ROOMS = Sql.of("filter_member_rooms");

  /** Must match the limit in the SQL statements. */
  private static final int MAX_MESSAGES_PER_RANGE = 10_000;

  @Override
  public ChangeSignal changes() {
    return database.commits();
  }

  @Override
  public long indexGeneration() {
    return database.query(GET_INDEX_GENERATION).one(row -> row.getLong(1)).orElse(0L);
  }

  /** Makes every server rebuild its index, and returns the new generation. */
  public long requestIndexRebuild() {
    return database.query(INCREMENT_INDEX_GENERATION).single(row -> row.getLong(1));
  }

  @Override
  public void confirmRebuild(long generation, @Nullable String failure) {
    database
        .query(CONFIRM_REBUILD)
        .set("key", failure == null ? "search.rebuild-started" : "search.rebuild-failed")
        .set("value", generation + " " + (failure == null ? "" : failure))
        .update();
  }

  /**
   * The servers' response to a rebuild request.
   *
   * @param failure why one of them cannot rebuild its index, or null
   */
  public record Confirmation(@Nullable String failure) {}

  /** Returns empty until a server has responded to this request or a later one. */
  public Optional<Confirmation> findConfirmation(long generation) {
    return database
        .query(FIND_CONFIRMATION)
        .set("generation", generation)
        .one(row -> new Confirmation(row.getString(1)));
  }

  private record Row(@Nullable RoomId room, RoomHead head, String watermark) {}

  @Override
  public ActiveRooms findActiveRooms(@Nullable String watermark) {
    List<Row> rows =
        database
            .query(LIST_ACTIVE_ROOMS)
            .set("mark", watermark)
            .all(
                row -> {
                  Long room = SqlValues.longOrNull(row, 1);
                  return new Row(
                      room == null ? null : new RoomId(room),
                      new RoomHead(row.getLong(2), row.getLong(3)),
                      row.getString(4));
                });
    Map<RoomId, RoomHead> rooms = new HashMap<>();
    for (Row row : rows) {
      if (row.room() != null) {
        rooms.put(row.room(), row.head());
      }
    }
    return new ActiveRooms(rooms, rows.getFirst().watermark());
  }

  @Override
  public List<Message> readMessages(Collection<Range> ranges) {
    RemoteTier remote = database.remote();
    return remote == null ? read(LIST_NEW_MESSAGES, ranges) : read(remote, ranges);
  }

  private static List<Message> read(RemoteTier remote, Collection<Range> ranges) {
    List<MessageRange.Request> parts =
        ranges.stream()
            .map(
                range ->
                    MessageRange.Request.first(
                        range.roomId(), range.after(), range.upTo(), MAX_MESSAGES_PER_RANGE))
            .toList();
    return remote.reader(MessageFields.CLIENT).read(parts).stream()
        .flatMap(part -> part.messages().stream())
        .toList();
  }

  @Override
  public List<Message> readChanges(Collection<Range> ranges) {
    List<Message> local = read(LIST_CHANGED_MESSAGES, ranges);
    RemoteTier remote = database.remote();
    if (remote == null || ranges.isEmpty()) {
      return local;
    }
    Map<RoomId, Long> remoteRevs =
        remote.changes().lastRemoteRev(ranges.stream().map(Range::roomId).toList());
    Set<RoomId> roomsWithRemoteChanges =
        ranges.stream()
            .filter(one -> remoteRevs.getOrDefault(one.roomId(), 0L) > one.after())
            .map(Range::roomId)
            .collect(Collectors.toSet());
    List<Message> all = new ArrayList<>(local);
    all.removeIf(message -> roomsWithRemoteChanges.contains(message.roomId()));
    ranges.stream()
        .filter(one -> roomsWithRemoteChanges.contains(one.roomId()))
        .forEach(
            one ->
                all.addAll(
                    remote
                        .changes()
                        .listChangesBetween(
                            one.roomId(), one.after(), one.upTo(), MAX_MESSAGES_PER_RANGE)));
    return all;
  }

  private List<Message> read(Sql sql, Collection<Range> ranges) {
    return ranges.isEmpty()
        ? List.of()
        : database
            .query(sql)
            .setLongs("room_ids", ranges, range -> range.roomId().value())
            .setLongs("after", ranges, Range::after)
            .setLongs("up_to", ranges, Range::upTo)
            .all(Rows::messageWithDetails);
  }

  @Override
  public List<NamedRoom> listRooms(UserId user, boolean nameGroupsByMembers) {
    return database
        .query(LIST_SEARCHABLE_ROOMS)
        .set("user_id", user)
        .set("company", nameGroupsByMembers)
        .all(row -> new NamedRoom(new RoomId(row.getLong(1)), row.getString(2)));
  }

  private record NameMatch(UserId user, boolean isExact) {}

  @Override
  public Set<UserId> findUsersByName(UserId viewer, String name) {
    String part = NameSearchKey.normalizeQuery(name);
    if (part.isEmpty()) {
      return Set.of();
    }
    List<NameMatch> found =
        database
            .read(FIND_USERS_BY_NAME)
            .set("name", part)
            .set("viewer", viewer)
            .all(row -> new NameMatch(new UserId(row.getLong(1)), row.getBoolean(2)));
    boolean hasExactMatch = found.stream().anyMatch(NameMatch::isExact);
    Set<UserId> users = new HashSet<>();
    found.stream()
        .filter(one -> one.isExact() || !hasExactMatch)
        .forEach(one -> users.add(one.user()));
    return users;
  }

  @Override
  public List<Message> findVisible(UserId reader, List<MessagePosition> positions) {
    RemoteTier remote = database.remote();
    if (remote != null && !positions.isEmpty()) {
      return findVisible(remote, reader, positions);
    }
    return positions.isEmpty()
        ? List.of()
        : database
            .query(FIND_VISIBLE_MESSAGES)
            .set("reader", reader)
            .setLongs("room_ids", positions, position -> position.roomId().value())
            .setLongs("seqs", positions, MessagePosition::seq)
            .all(Rows::messageWithDetails);
  }

  private List<Message> findVisible(
      RemoteTier remote, UserId reader, List<MessagePosition> positions) {
    Set<RoomId> rooms =
        Set.copyOf(
            database
                .query(FILTER_MEMBER_ROOMS)
                .set("user_id", reader)
                .setLongs("room_ids", positions, position -> position.roomId().value())
                .all(row -> new RoomId(row.getLong(1))));
    Map<MessagePosition, Message> messages =
        remote
            .reader(MessageFields.CLIENT)
            .readAt(
                positions.stream().filter(position -> rooms.contains(position.roomId())).toList());
    return positions.stream().map(messages::get).filter(Objects::nonNull).toList();
  }
}
