package io.kodama.core.store.postgres;

import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePosition;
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
 * @param toItem converts the message to the list's item
 */
public record MessageReference<T>(
    MessagePosition position, @Nullable Message message, Function<Message, T> toItem) {

  /**
   * Reads a row in the format of {@link Rows#messageWithDetails}, which may contain only the
   * position.
   */
  public static <T> MessageReference<T> read(ResultSet row, int offset, Function<Message, T> toItem)
      throws SQLException {
    MessagePosition position =
        new MessagePosition(new RoomId(row.getLong(1)), row.getLong(offset + 2));
    boolean isLocal = SqlValues.longOrNull(row, offset + 3) != null;
    return new MessageReference<>(
        position, isLocal ? Rows.messageWithDetails(row, offset) : null, toItem);
  }

  /** A row of a paginated list, with the cursor for the page after it. */
  public record Entry<T>(MessageReference<T> reference, String cursor) {}

  /**
   * Returns a page. The rows determine the next cursor, because their messages may no longer exist.
   *
   * @param rows up to {@code limit + 1} rows; the extra row indicates a next page
   */
  public static <T> Slice<T> slice(ChatDatabase database, List<Entry<T>> rows, int limit) {
    return new Slice<>(
        resolve(
            database,
            rows.stream().limit(limit).map(Entry::reference).toList(),
            MessageFields.CLIENT),
        rows.size() > limit ? rows.get(limit - 1).cursor() : null);
  }

  /** Resolves references to items, in order. Omits those of a room that has just been deleted. */
  public static <T> List<T> resolve(
      ChatDatabase database, List<MessageReference<T>> references, MessageFields fields) {
    List<MessagePosition> remotePositions =
        references.stream()
            .filter(one -> one.message() == null)
            .map(MessageReference::position)
            .toList();
    Map<MessagePosition, Message> found =
        remotePositions.isEmpty() ? Map.of() : database.messages().readAt(remotePositions, fields);
    List<T> items = new ArrayList<>(references.size());
    for (MessageReference<T> reference : references) {
      Message message =
          reference.message() == null ? found.get(reference.position()) : reference.message();
      if (message != null) {
        items.add(reference.toItem().apply(message));
      }
    }
    return items;
  }
}
