package io.kodama.core.room;

import io.kodama.core.store.RoomStore.Member;
import io.kodama.core.store.RoomStore.MemberPage;
import io.kodama.core.store.postgres.Rows;
import io.kodama.core.user.ProfileStore;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.PooledQuery;
import io.kodama.platform.db.ReadCache;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Reads pages of a room's members. Looking up the profiles is most of the cost, so a page is
 * cached, and one cheaper statement checks its version and reads the read markers. Thread-safe.
 */
final class MemberPages {
  private static final Sql LIST_MEMBERS = Sql.of("list_members");
  private static final Sql REFRESH_MEMBERS = Sql.of("refresh_members");

  /** A smaller page is cheap and rarely read again. */
  static final int MIN_CACHED_MEMBERS = 10;

  /** After this many changes of any profiles, a page is read again without comparing them. */
  private static final int MAX_PROFILE_CHANGES = 100;

  private static final int BYTES_PER_MEMBER = 600;

  private record Key(RoomId room, long afterUser, int limit) {}

  /**
   * @param xid the oldest transaction whose profile changes the page may lack
   */
  private record Version(long stateRev, long epoch, long xid) {}

  private record Row(Member member, boolean hasGuests, boolean usesGroups, Version version) {}

  private final ReadCache<Key, List<Row>> cache =
      new ReadCache<>(HeapShare.MEMBER_CACHE, rows -> rows.size() * BYTES_PER_MEMBER);
  private final Database database;

  MemberPages(Database database) {
    this.database = database;
  }

  MemberPage read(RoomId room, long afterUser, int limit) {
    Key key = new Key(room, afterUser, limit + 1);
    List<Row> rows = findCached(key).orElseGet(() -> loadAndCache(key));
    List<Member> page = rows.stream().limit(limit).map(Row::member).toList();
    return new MemberPage(
        new Slice<>(page, rows.size() > limit ? page.getLast().userId().toString() : null),
        rows.stream().anyMatch(Row::hasGuests),
        rows.stream().anyMatch(Row::usesGroups));
  }

  private Optional<List<Row>> findCached(Key key) {
    Optional<List<Row>> found = cache.find(key).flatMap(rows -> refresh(key, rows));
    assert found.isEmpty() || matchesStore(key, found.get()) : "stale members for " + key;
    return found;
  }

  private List<Row> loadAndCache(Key key) {
    List<Row> rows = bind(LIST_MEMBERS, key).all(MemberPages::readRow);
    if (rows.size() >= MIN_CACHED_MEMBERS || cache.find(key).isPresent()) {
      cache.put(key, rows);
    }
    return rows;
  }

  /** Returns the rows with current read markers, or empty if anything else may have changed. */
  private Optional<List<Row>> refresh(Key key, List<Row> rows) {
    if (rows.isEmpty()) {
      return Optional.empty();
    }
    Version version = rows.getFirst().version();
    return bind(REFRESH_MEMBERS, key)
        .set("state_rev", version.stateRev())
        .set("epoch", version.epoch())
        .set("xid", version.xid())
        .set("max_changes", MAX_PROFILE_CHANGES)
        .set("expiry_second", firstStatusExpiry(rows).getEpochSecond())
        .one(
            result -> {
              Long[] markers = (Long[]) result.getArray(1).getArray();
              boolean usesGroups = result.getBoolean(2);
              List<Row> refreshed = new ArrayList<>(rows.size());
              for (Row row : rows) {
                Member member = row.member().withReadSeq(markers[refreshed.size()]);
                refreshed.add(new Row(member, row.hasGuests(), usesGroups, version));
              }
              return refreshed;
            });
  }

  private static Instant firstStatusExpiry(List<Row> rows) {
    return rows.stream()
        .map(row -> row.member().profile().status())
        .map(status -> status == null ? null : status.until())
        .filter(Objects::nonNull)
        .min(Comparator.naturalOrder())
        .orElse(Instant.MAX);
  }

  private PooledQuery bind(Sql sql, Key key) {
    return database
        .read(sql)
        .set("room_id", key.room())
        .set("after_user", key.afterUser())
        .set("limit", key.limit());
  }

  private static Row readRow(ResultSet row) throws SQLException {
    Member member =
        new Member(
            new UserId(row.getLong("user_id")),
            row.getString("username"),
            row.getString("display_name"),
            Rows.role(row.getString("role")),
            SqlValues.instant(row, "joined_at"),
            row.getLong("read_seq"),
            ProfileStore.readProfile(row));
    Version version =
        new Version(row.getLong("state_rev"), row.getLong("epoch"), row.getLong("xid"));
    return new Row(member, row.getBoolean("has_guests"), row.getBoolean("uses_groups"), version);
  }

  /** The shadow read, which detects writers that do not change the version. */
  private boolean matchesStore(Key key, List<Row> cached) {
    return ReadCache.shadowRead(
        () ->
            withoutMarkers(bind(LIST_MEMBERS, key).all(MemberPages::readRow))
                    .equals(withoutMarkers(cached))
                || refresh(key, cached).isEmpty());
  }

  private static List<Member> withoutMarkers(List<Row> rows) {
    return rows.stream().map(row -> row.member().withReadSeq(0)).toList();
  }
}
