package io.kodama.core.store.postgres;

import io.kodama.core.store.MessagePlace;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.SqlValues;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A list row that references a message, such as a reply in a thread.
 *
 * @param message null if the message is in the external store
 * @param item converts the message to the list's item
 */
record Pointer<T>(MessagePlace place, @Nullable Message message, Function<Message, T> item) {

  /**
   * Reads a row in the format of {@link Rows#changedMessage}, which may contain only the position.
   */
  static <T> Pointer<T> read(ResultSet row, int offset, Function<Message, T> item)
      throws SQLException {
    MessagePlace place = new MessagePlace(new RoomId(row.getLong(1)), row.getLong(offset + 2));
    boolean isHere = SqlValues.longOrNull(row, offset + 3) != null;
    return new Pointer<>(place, isHere ? Rows.changedMessage(row, offset) : null, item);
  }

  /** A row of a paginated list, with the cursor for the page after it. */
  record Entry<T>(Pointer<T> pointer, String cursor) {}

  /**
   * Returns a page. The rows determine the next cursor, because their messages may no longer exist.
   *
   * @param rows up to {@code limit + 1} rows; the extra row indicates a next page
   */
  static <T> Slice<T> slice(PostgresDatabase database, List<Entry<T>> rows, int limit) {
    return new Slice<>(
        follow(database, rows.stream().limit(limit).map(Entry::pointer).toList()),
        rows.size() > limit ? rows.get(limit - 1).cursor() : null);
  }

  /** Resolves references to items, in order. Omits those of a room that has just been deleted. */
  static <T> List<T> follow(PostgresDatabase database, List<Pointer<T>> pointers) {
    List<MessagePlace> elsewhere =
        pointers.stream().filter(one -> one.message() == null).map(Pointer::place).toList();
    Remote remote = database.remote();
    Map<MessagePlace, Message> found =
        remote == null || elsewhere.isEmpty() ? Map.of() : remote.rows().at(elsewhere);
    List<T> items = new ArrayList<>(pointers.size());
    for (Pointer<T> pointer : pointers) {
      Message message = pointer.message() == null ? found.get(pointer.place()) : pointer.message();
      if (message != null) {
        items.add(pointer.item().apply(message));
      }
    }
    return items;
  }
}
