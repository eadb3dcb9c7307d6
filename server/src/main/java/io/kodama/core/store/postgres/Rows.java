package io.kodama.core.store.postgres;

import io.kodama.core.store.AccountStatus;
import io.kodama.core.store.ListedMessage;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.MessageSize;
import io.kodama.core.store.Right;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.postgres.columns.MessageDetailsCodec;
import io.kodama.model.ApplicationFields;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.MessageText;
import io.kodama.model.PostsFrom;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.SqlValues;
import java.nio.charset.StandardCharsets;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.DayOfWeek;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Row mappers and column conversions that the stores share. */
public final class Rows {

  /** The number of a message's basic columns, and of its detail columns. */
  static final int MESSAGE_COLUMNS = 8;

  static final int DETAIL_COLUMNS = 14;

  private static final byte[] DEFAULT_TYPE =
      MessageText.DEFAULT_TYPE.getBytes(StandardCharsets.UTF_8);

  private Rows() {}

  /**
   * Reads a message whose eight columns start after an offset. The room ID is always the first
   * column.
   */
  static Message message(ResultSet row, int offset) throws SQLException {
    // Most messages share one string, which also keeps the cached ones smaller.
    boolean hasDefaultType = Arrays.equals(row.getBytes(offset + 6), DEFAULT_TYPE);
    return new Message(
        new RoomId(row.getLong(1)),
        row.getLong(offset + 2),
        new MessageId(row.getLong(offset + 3)),
        new UserId(row.getLong(offset + 4)),
        row.getObject(offset + 5, UUID.class),
        hasDefaultType ? MessageText.DEFAULT_TYPE : row.getString(offset + 6),
        row.getString(offset + 7),
        SqlValues.instant(row, offset + 8));
  }

  /**
   * Reads a message in its current state: its eight basic columns, followed by its detail columns.
   */
  public static Message messageWithDetails(ResultSet row) throws SQLException {
    return messageWithDetails(row, 0);
  }

  public static Message messageWithDetails(ResultSet row, int offset) throws SQLException {
    Message message = message(row, offset);
    int details = offset + MESSAGE_COLUMNS;
    row.getLong(details + 1);
    return charge(row.wasNull() ? message : MessageDetailsCodec.read(message, row, details + 1));
  }

  /** Counts a message against the current {@link ReadBudget}. */
  static Message charge(Message message) {
    return ReadBudget.charge(message, MessageSize::of);
  }

  /** Reads a list entry, whose sort key is the second column. */
  public static ListedMessage listedMessage(ResultSet row) throws SQLException {
    return new ListedMessage(messageWithDetails(row, 1), row.getLong("sort_key"));
  }

  static MessagePosition position(ResultSet row) throws SQLException {
    return new MessagePosition(new RoomId(row.getLong("room_id")), row.getLong("seq"));
  }

  public static Room room(ResultSet row) throws SQLException {
    return new Room(
        new RoomId(row.getLong("room_id")),
        RoomType.valueOf(row.getString("room_type").toUpperCase(Locale.ROOT)),
        row.getString("name"),
        row.getInt("members_count"),
        row.getLong("last_seq"),
        row.getLong("last_rev"),
        SqlValues.instant(row, "created_at"),
        row.getBoolean("archived"),
        row.getInt("slow_mode_s"),
        row.getString("topic"),
        PostsFrom.of(row.getBoolean("admins_only")),
        row.getBoolean("members_manage"),
        row.getBoolean("managed"));
  }

  public static ApplicationFields applicationFields(ResultSet row) throws SQLException {
    return new ApplicationFields(row.getString("external_id"), row.getString("data"));
  }

  public static RoomStore.RoomVersion version(ResultSet row, Room room) throws SQLException {
    return new RoomStore.RoomVersion(
        room.lastSeq(),
        room.lastRev(),
        row.getLong("expired_seq"),
        row.getLong("state_rev"),
        row.getLong("database_instance"));
  }

  public static AccountStatus accountStatus(ResultSet row) throws SQLException {
    return new AccountStatus(
        new UserId(row.getLong("user_id")),
        row.getBoolean("deactivated"),
        row.getBoolean("is_admin"),
        parsePermissions(row.getArray("rights")),
        row.getBoolean("is_bot"),
        row.getLong("credential_epoch"),
        row.getLong("kept_credential"),
        row.getBoolean("is_guest"),
        row.getBoolean("is_user_manager"));
  }

  public static Role role(String value) {
    return Role.valueOf(value.toUpperCase(Locale.ROOT));
  }

  /** Encodes days of the week as digits, with 1 for Monday. Returns null for an empty set. */
  public static @Nullable String encodeDays(Set<DayOfWeek> days) {
    return days.isEmpty()
        ? null
        : days.stream()
            .sorted()
            .map(day -> String.valueOf(day.getValue()))
            .collect(Collectors.joining());
  }

  public static Set<DayOfWeek> decodeDays(@Nullable String digits) {
    return digits == null
        ? Set.of()
        : digits.chars().mapToObj(day -> DayOfWeek.of(day - '0')).collect(Collectors.toSet());
  }

  /**
   * Parses stored permissions.
   *
   * @param values null for a key that predates permissions, which has all of them
   */
  public static Set<Right> parsePermissions(@Nullable Array values) throws SQLException {
    if (values == null) {
      return EnumSet.allOf(Right.class);
    }
    Set<Right> rights = EnumSet.noneOf(Right.class);
    for (String value : (String[]) values.getArray()) {
      rights.add(Right.valueOf(value.toUpperCase(Locale.ROOT)));
    }
    return rights;
  }
}
