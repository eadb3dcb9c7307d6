package io.kodama.core.store.postgres;

import io.kodama.core.store.Listed;
import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.Right;
import io.kodama.core.store.Standing;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.SqlValues;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.DayOfWeek;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Between rows and values: the one reading of each kind of row. */
public final class Rows {

  /** Those of a message's text, and those of what else it is. */
  public static final int MESSAGE_COLUMNS = 8;

  public static final int DETAIL_COLUMNS = 13;

  private Rows() {}

  static Message message(ResultSet row) throws SQLException {
    return message(row, 0);
  }

  /**
   * A message whose eight columns begin after so many others; the room's id is always the first
   * column.
   */
  static Message message(ResultSet row, int offset) throws SQLException {
    return new Message(
        new RoomId(row.getLong(1)),
        row.getLong(offset + 2),
        new MessageId(row.getLong(offset + 3)),
        new UserId(row.getLong(offset + 4)),
        row.getObject(offset + 5, UUID.class),
        row.getString(offset + 6),
        row.getString(offset + 7),
        SqlValues.instant(row, offset + 8));
  }

  /** A message in its present state: its eight columns, then those of what else it is. */
  public static Message changedMessage(ResultSet row) throws SQLException {
    return changedMessage(row, 0);
  }

  public static Message changedMessage(ResultSet row, int offset) throws SQLException {
    Message message = message(row, offset);
    int details = offset + MESSAGE_COLUMNS;
    row.getLong(details + 1);
    return row.wasNull() ? message : MessageDetails.read(message, row, details + 1);
  }

  /** The same in a list, with its place there as the second column. */
  public static Listed listed(ResultSet row) throws SQLException {
    return new Listed(changedMessage(row, 1), row.getLong(2));
  }

  static MessagePlace place(ResultSet row) throws SQLException {
    return new MessagePlace(new RoomId(row.getLong(1)), row.getLong(2));
  }

  public static Room room(ResultSet row) throws SQLException {
    return new Room(
        new RoomId(row.getLong(1)),
        RoomType.valueOf(row.getString(2).toUpperCase(Locale.ROOT)),
        row.getString(3),
        row.getInt(4),
        row.getLong(5),
        row.getLong(6),
        SqlValues.instant(row, 7),
        row.getBoolean(8));
  }

  public static Standing standing(ResultSet row) throws SQLException {
    return new Standing(
        new UserId(row.getLong(1)),
        row.getBoolean(2),
        row.getBoolean(3),
        rights(row.getArray(4)),
        SqlValues.instant(row, 5),
        row.getBoolean(6),
        row.getLong(7),
        row.getLong(8));
  }

  public static Role role(String word) {
    return Role.valueOf(word.toUpperCase(Locale.ROOT));
  }

  /** Days of the week as digits, 1 for Monday; null for none. */
  public static @Nullable String digits(Set<DayOfWeek> days) {
    return days.isEmpty()
        ? null
        : days.stream()
            .sorted()
            .map(day -> String.valueOf(day.getValue()))
            .collect(Collectors.joining());
  }

  public static Set<DayOfWeek> days(@Nullable String digits) {
    return digits == null
        ? Set.of()
        : digits.chars().mapToObj(day -> DayOfWeek.of(day - '0')).collect(Collectors.toSet());
  }

  /**
   * @param words null for a key that was made before there were rights
   */
  public static Set<Right> rights(@Nullable Array words) throws SQLException {
    if (words == null) {
      return EnumSet.allOf(Right.class);
    }
    Set<Right> rights = EnumSet.noneOf(Right.class);
    for (String word : (String[]) words.getArray()) {
      rights.add(Right.valueOf(word.toUpperCase(Locale.ROOT)));
    }
    return rights;
  }
}
