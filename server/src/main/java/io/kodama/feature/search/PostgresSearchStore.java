package io.kodama.feature.search;

import io.kodama.core.store.EpochChange;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.Range;
import io.kodama.core.store.changes.ChangedRooms;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.feature.search.PreviewChannels.Channel;
import io.kodama.feature.search.index.QueryNames.Lookup;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.NameSearchKey;
import io.kodama.platform.db.PooledQuery;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.runtime.ChangeSignal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The PostgreSQL implementation of {@link SearchStore}. */
public final class PostgresSearchStore implements SearchStore {

  private static final Sql GET_INDEX_GENERATION = Sql.of("get_index_generation");
  private static final Sql INCREMENT_INDEX_GENERATION = Sql.of("increment_index_generation");
  private static final Sql CONFIRM_REBUILD = Sql.of("confirm_rebuild");
  private static final Sql FIND_CONFIRMATION = Sql.of("find_rebuild_confirmation");
  private static final Sql LIST_SEARCHABLE_ROOMS = Sql.of("list_searchable_rooms");
  private static final Sql FIND_USERS_BY_NAME = Sql.of("find_users_by_name");
  private static final Sql FIND_USERS_BY_NAME_WORDS = Sql.of("find_users_by_name_words");
  private static final Sql FILTER_READABLE_ROOMS = Sql.of("filter_readable_rooms");
  private static final Sql LIST_PINNED = Sql.of("list_pinned");
  private static final Sql LIST_SAVED = Sql.of("list_saved");

  /** The {@code is:} filters consider this many pinned or saved messages. */
  private static final int MAX_MARKED_MESSAGES = 10_000;

  private final ChatDatabase database;
  private final BooleanSupplier isScanning;
  private final boolean previews;

  /** Concurrent searches may replace it in any order, because each value is consistent. */
  private final AtomicReference<PreviewChannels> previewChannels;

  public PostgresSearchStore(ChatDatabase database) {
    this(database, () -> true);
  }

  /**
   * @param isScanning whether the virus scanner is on, which hides the text of infected files
   */
  PostgresSearchStore(ChatDatabase database, BooleanSupplier isScanning) {
    this(database, isScanning, false, new AtomicReference<>(PreviewChannels.NONE));
  }

  private PostgresSearchStore(
      ChatDatabase database,
      BooleanSupplier isScanning,
      boolean previews,
      AtomicReference<PreviewChannels> previewChannels) {
    this.database = database;
    this.isScanning = isScanning;
    this.previews = previews;
    this.previewChannels = previewChannels;
  }

  @Override
  public SearchStore withPreviews() {
    return new PostgresSearchStore(database, isScanning, true, previewChannels);
  }

  @Override
  public FileTextSource fileTexts() {
    return new PostgresFileTextSource(database, isScanning);
  }

  @Override
  public ChangeSignal changes() {
    return database.commitMonitor().commits();
  }

  @Override
  public EpochChange findEpochChange(long epoch, Collection<RoomId> rooms) {
    return database.epochs().since(epoch, rooms);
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

  @Override
  public ChangedRooms findChangedRooms(long cursor) {
    return database.roomChanges().read(cursor);
  }

  @Override
  public List<Message> readMessages(Collection<Range> ranges) {
    return database.messages().read(ranges, MessageFields.CLIENT);
  }

  @Override
  public List<Message> readChanges(Collection<Range> ranges) {
    return database.messages().readChanged(ranges);
  }

  @Override
  public List<NamedRoom> listRooms(UserId user, boolean nameGroupsByMembers) {
    PreviewChannels known = Objects.requireNonNull(previewChannels.get());
    Map<String, List<RoomRow>> rows =
        database
            .query(LIST_SEARCHABLE_ROOMS)
            .set("previews", previews)
            .set("position", known.position())
            .set("max_channels", PreviewChannels.MAX_CHANNELS)
            .set("user_id", user)
            .set("company", nameGroupsByMembers)
            .groupBy(row -> row.getString(1), RoomRow::read);
    Function<String, Stream<RoomRow>> ofKind = kind -> rows.getOrDefault(kind, List.of()).stream();
    Stream<NamedRoom> own = ofKind.apply("member").map(RoomRow::room);
    List<RoomRow> position = rows.getOrDefault("reset", rows.get("position"));
    if (position == null) {
      return own.toList();
    }
    PreviewChannels current =
        (rows.containsKey("reset") ? PreviewChannels.NONE : known)
            .advance(
                position.getFirst().text(),
                ids(ofKind.apply("changed")),
                ofKind.apply("channel").map(RoomRow::channel).toList());
    previewChannels.set(current);
    Set<RoomId> omitted = ids(Stream.concat(ofKind.apply("member"), ofKind.apply("banned")));
    return Stream.concat(
            own,
            current.channels().stream()
                .map(Channel::room)
                .filter(room -> !omitted.contains(room.roomId())))
        .toList();
  }

  private static Set<RoomId> ids(Stream<RoomRow> rows) {
    return rows.map(row -> new RoomId(row.id())).collect(Collectors.toSet());
  }

  /** A row of {@code list_searchable_rooms}. The text is a name or a position. */
  private record RoomRow(long id, String text, @Nullable Instant lastMessageAt) {
    static RoomRow read(ResultSet row) throws SQLException {
      return new RoomRow(row.getLong(2), row.getString(3), SqlValues.instantOrNull(row, 4));
    }

    NamedRoom room() {
      return new NamedRoom(new RoomId(id), text);
    }

    Channel channel() {
      return new Channel(room(), Objects.requireNonNull(lastMessageAt));
    }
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
            .set("key", SqlValues.nameKey(name))
            .set("viewer", viewer)
            .all(row -> new NameMatch(new UserId(row.getLong(1)), row.getBoolean(2)));
    boolean hasExactMatch = found.stream().anyMatch(NameMatch::isExact);
    if (!hasExactMatch && part.equals("me")) {
      return Set.of(viewer);
    }
    Set<UserId> users = new HashSet<>();
    found.stream()
        .filter(one -> one.isExact() || !hasExactMatch)
        .forEach(one -> users.add(one.user()));
    return users;
  }

  @Override
  public Map<Lookup, Set<UserId>> findUsersByNameWords(UserId viewer, Set<Lookup> lookups) {
    Map<String, List<NameMatch>> found =
        database
            .read(FIND_USERS_BY_NAME_WORDS)
            .setTexts("words", lookups.stream().map(Lookup::text).distinct().toList(), word -> word)
            .setTexts("parts", lookups.stream().filter(Lookup::canBePart).toList(), Lookup::text)
            .set("viewer", viewer)
            .groupBy(
                row -> row.getString(1),
                row -> new NameMatch(new UserId(row.getLong(2)), row.getBoolean(3)));
    Map<Lookup, Set<UserId>> users = new HashMap<>();
    for (Lookup lookup : lookups) {
      List<NameMatch> matches = found.getOrDefault(lookup.text(), List.of());
      users.put(
          lookup,
          matches.stream()
              .filter(match -> match.isExact() || lookup.canBePart())
              .map(NameMatch::user)
              .collect(Collectors.toSet()));
    }
    return users;
  }

  @Override
  public Set<MessagePosition> listPinned(Collection<RoomId> rooms) {
    return readPositions(database.query(LIST_PINNED).setLongs("room_ids", rooms, RoomId::value));
  }

  @Override
  public Set<MessagePosition> listSaved(UserId user) {
    return readPositions(database.query(LIST_SAVED).set("user_id", user));
  }

  private static Set<MessagePosition> readPositions(PooledQuery query) {
    return Set.copyOf(
        query
            .set("limit", MAX_MARKED_MESSAGES)
            .all(row -> new MessagePosition(new RoomId(row.getLong(1)), row.getLong(2))));
  }

  @Override
  public List<Message> findVisible(UserId reader, List<MessagePosition> positions) {
    if (positions.isEmpty()) {
      return List.of();
    }
    Set<RoomId> rooms =
        Set.copyOf(
            database
                .query(FILTER_READABLE_ROOMS)
                .set("previews", previews)
                .set("user_id", reader)
                .setLongs("room_ids", positions, position -> position.roomId().value())
                .all(row -> new RoomId(row.getLong(1))));
    return readAt(
        positions.stream().filter(position -> rooms.contains(position.roomId())).toList());
  }

  @Override
  public List<Message> readAt(List<MessagePosition> positions) {
    Map<MessagePosition, Message> messages =
        database.messages().readAt(positions, MessageFields.CLIENT);
    return positions.stream().map(messages::get).filter(Objects::nonNull).toList();
  }
}
