package io.kodama.feature.sidebar;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.runtime.Json;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Stores sidebars. Reads and writes drop the rooms that the user is not in. Thread-safe and
 * blocking.
 */
public record SidebarStore(Database database) {
  static final Sql ERASE_USER = Sql.of("erase_user");
  private static final Sql FIND = Sql.of("find_sidebar");
  private static final Sql INSERT = Sql.of("insert_sidebar");
  private static final Sql UPDATE = Sql.of("update_sidebar");
  private static final Sql FILTER_JOINED_ROOMS = Sql.of("filter_joined_rooms");

  /** A sidebar with its revision, which is 0 until the first write. */
  public record Versioned(long rev, @JsonUnwrapped Sidebar sidebar) {}

  /** The JSON in the {@code layout} column. Renaming a component needs a migration. */
  private record Layout(List<StoredSection> sections, List<Long> favorites) {}

  private record StoredSection(String name, List<Long> rooms, boolean collapsed) {}

  public Versioned find(UserId user) {
    return database
        .query(FIND)
        .set("user_id", user)
        .one(row -> new Versioned(row.getLong(1), decode(row.getString(2))))
        .map(found -> new Versioned(found.rev(), retainJoined(user, found.sidebar())))
        .orElse(new Versioned(0, Sidebar.EMPTY));
  }

  /**
   * Replaces the sidebar and returns it as stored, or empty if {@code rev} is not the current
   * revision.
   */
  public Optional<Versioned> replace(UserId user, long rev, Sidebar requested) {
    Sidebar sidebar = retainJoined(user, requested);
    boolean stored =
        database
            .write(rev == 0 ? INSERT : UPDATE)
            .set("user_id", user)
            .set("rev", rev)
            .set("layout", encode(sidebar))
            .updateAny();
    return stored ? Optional.of(new Versioned(rev + 1, sidebar)) : Optional.empty();
  }

  private static String encode(Sidebar sidebar) {
    List<StoredSection> sections =
        sidebar.sections().stream()
            .map(one -> new StoredSection(one.name(), toNumbers(one.roomIds()), one.collapsed()))
            .toList();
    return Json.JSON.valueToTree(new Layout(sections, toNumbers(sidebar.favorites()))).toString();
  }

  private static Sidebar decode(String json) {
    try {
      Layout layout = Json.JSON.readValue(json, Layout.class);
      return new Sidebar(
          layout.sections().stream()
              .map(one -> new Sidebar.Section(one.name(), toRooms(one.rooms()), one.collapsed()))
              .toList(),
          toRooms(layout.favorites()));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Long> toNumbers(List<RoomId> rooms) {
    return rooms.stream().map(RoomId::value).toList();
  }

  private static List<RoomId> toRooms(List<Long> numbers) {
    return numbers.stream().map(RoomId::new).toList();
  }

  private Sidebar retainJoined(UserId user, Sidebar sidebar) {
    Set<RoomId> joined =
        Set.copyOf(
            database
                .query(FILTER_JOINED_ROOMS)
                .set("user_id", user)
                .setLongs("room_ids", sidebar.rooms(), RoomId::value)
                .all(row -> new RoomId(row.getLong(1))));
    return sidebar.mapRooms(room -> Optional.of(room).filter(joined::contains));
  }
}
