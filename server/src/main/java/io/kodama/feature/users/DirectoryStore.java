package io.kodama.feature.users;

import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.NameSearchKey;
import io.kodama.platform.db.PooledQuery;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.UnknownCursorException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists and searches the users that a viewer may see, in the order of their names. */
record DirectoryStore(Database database) {

  private static final Sql FIND_VIEWER = Sql.of("find_viewer");
  private static final Sql WALK_DIRECTORY = Sql.of("walk_directory");
  private static final Sql SCAN_MATCHES = Sql.of("scan_matches");
  private static final Sql SCAN_PEERS = Sql.of("scan_peers");
  private static final Sql FIND_CONTACT = Sql.of("find_contact");

  /** If fewer users than one in this many match, sorting the matches is cheaper than the index. */
  private static final int WALKED_PAGES = 4;

  /** The number of memberships up to which a guest's list starts from the guest's rooms. */
  private static final int MAX_SCANNED_PEERS = 200;

  /** The fields that are returned only for a single user. Each is null if unknown or hidden. */
  record Contact(@Nullable String phone, @Nullable String timeZone) {}

  private record Viewer(boolean isGuest, boolean hasFewPeers) {}

  Contact findContact(UserId viewer, UserId user) {
    return database
        .query(FIND_CONTACT)
        .set("viewer", viewer)
        .set("user_id", user)
        .one(Query.mapTo(Contact.class))
        .orElse(new Contact(null, null));
  }

  /**
   * Returns a page of the users who match every word of a text. Without a text, it omits bots and
   * deactivated users.
   *
   * @throws UnknownCursorException if the cursor is malformed
   */
  Slice<UserId> list(UserId viewer, String text, @Nullable String cursor, int limit) {
    List<String> terms =
        Arrays.stream(text.split("(?U)\\s+"))
            .map(NameSearchKey::normalizeQuery)
            .filter(term -> !term.isEmpty())
            .distinct()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
    UserPosition after = cursor == null ? new UserPosition(0, "") : UserPosition.parse(cursor);
    List<UserPosition> found = find(new Search(viewer, terms, after, limit + 1));
    return new Slice<>(
        found.stream().limit(limit).map(position -> new UserId(position.userId())).toList(),
        found.size() > limit ? found.get(limit - 1).cursor() : null);
  }

  /**
   * @param terms the longest first
   */
  private record Search(UserId viewer, List<String> terms, UserPosition after, int limit) {}

  private List<UserPosition> find(Search search) {
    Viewer viewer =
        database
            .query(FIND_VIEWER)
            .set("viewer", search.viewer())
            .set("count", MAX_SCANNED_PEERS)
            .one(row -> new Viewer(row.getBoolean(1), row.getBoolean(2)))
            .orElse(new Viewer(true, true));
    if (viewer.hasFewPeers()) {
      return read(query(SCAN_PEERS, search));
    }
    boolean isFiltered = viewer.isGuest() || !search.terms().isEmpty();
    List<UserPosition> walked =
        read(
            query(WALK_DIRECTORY, search)
                .set("max_rows", isFiltered ? WALKED_PAGES * search.limit() : Integer.MAX_VALUE));
    if (!isFiltered || walked.size() == search.limit()) {
      return walked;
    }
    return search.terms().isEmpty()
        ? read(query(SCAN_PEERS, search))
        : read(query(SCAN_MATCHES, search).set("longest", search.terms().getFirst()));
  }

  private PooledQuery query(Sql sql, Search search) {
    return database
        .read(sql)
        .set("viewer", search.viewer())
        .setTexts("terms", search.terms(), term -> term)
        .set("after_key", search.after().key())
        .set("after_id", search.after().userId())
        .set("limit", search.limit());
  }

  private static List<UserPosition> read(PooledQuery query) {
    return query.all(row -> new UserPosition(row.getLong(1), row.getString(2)));
  }
}
