package io.kodama.core.store.postgres.columns;

import io.kodama.core.store.ButtonsJson;
import io.kodama.core.store.MessageExtrasJson;
import io.kodama.core.store.ReactionsJson;
import io.kodama.model.Attachment;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.Placement;
import io.kodama.model.Revision;
import io.kodama.model.ThreadSummary;
import io.kodama.model.UserId;
import io.kodama.platform.db.SqlValues;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps a message's details to and from a row of {@code message_changes}. Each list is a numeric
 * array in one column, because history pages need them with every message.
 */
public final class MessageDetailsCodec {

  private static final int VALUES_PER_MENTION = 3;
  private static final int ALL_MEMBERS = 0;

  private MessageDetailsCodec() {}

  /**
   * Returns the message with its details.
   *
   * @param firstColumn the index of the column that shows whether the row exists; the other columns
   *     follow it
   */
  public static Message read(Message message, ResultSet row, int firstColumn) throws SQLException {
    Placement placement =
        new Placement(
            SqlValues.longOrNull(row, firstColumn + 5),
            SqlValues.longOrNull(row, firstColumn + 6),
            row.getBoolean(firstColumn + 7),
            row.getBoolean(firstColumn + 8));
    Revision revision =
        new Revision(
            row.getLong(firstColumn + 1),
            SqlValues.instantOrNull(row, firstColumn + 2),
            SqlValues.instantOrNull(row, firstColumn + 3),
            ReactionsJson.read(row.getString(firstColumn + 4)),
            decodeReplies(readLongArray(row, firstColumn + 10)));
    List<Attachment> files = AttachmentColumns.read(row.getString(firstColumn + 11));
    Message detailed =
        new Message(
            message.roomId(),
            message.seq(),
            message.messageId(),
            message.userId(),
            message.clientId(),
            message.messageType(),
            message.content(),
            message.timestamp(),
            placement.isPlain() ? Placement.PLAIN : placement,
            decodeMentions(readLongArray(row, firstColumn + 9)),
            files,
            ButtonsJson.read(row.getString(firstColumn + 12)),
            revision,
            MessageExtrasJson.read(row.getString(firstColumn + 13)));
    // The content of a message without text lists its files.
    return detailed.messageType().equals(Message.FILE_TYPE) ? detailed.with(files) : detailed;
  }

  /** Reads an array column. Returns an empty array for null. */
  public static Long[] readLongArray(ResultSet row, int column) throws SQLException {
    Array numbers = row.getArray(column);
    return numbers == null ? new Long[0] : (Long[]) numbers.getArray();
  }

  private static List<Mention> decodeMentions(Long[] numbers) {
    List<Mention> mentions = new ArrayList<>(numbers.length / VALUES_PER_MENTION);
    for (int i = 0; i < numbers.length; i += VALUES_PER_MENTION) {
      long user = numbers[i + 2];
      mentions.add(
          new Mention(
              numbers[i].intValue(),
              numbers[i + 1].intValue(),
              user == ALL_MEMBERS ? null : new UserId(user)));
    }
    return List.copyOf(mentions);
  }

  /** Returns the mentions as an array literal, or null if there are none. */
  public static @Nullable String write(List<Mention> mentions) {
    return mentions.isEmpty()
        ? null
        : toArrayLiteral(
            mentions.stream()
                .flatMap(
                    m ->
                        Stream.of(
                            (long) m.from(),
                            (long) m.to(),
                            m.userId() == null ? ALL_MEMBERS : m.userId().value())));
  }

  public static @Nullable ThreadSummary decodeReplies(Long[] numbers) {
    return numbers.length == 0
        ? null
        : new ThreadSummary(
            numbers[0],
            numbers[1],
            Instant.ofEpochMilli(numbers[2]),
            Arrays.stream(numbers).skip(3).map(UserId::new).toList());
  }

  /** Returns the thread summary as an array literal, or null if there is none. */
  public static @Nullable String write(@Nullable ThreadSummary replies) {
    return replies == null
        ? null
        : toArrayLiteral(
            Stream.concat(
                Stream.of(replies.count(), replies.lastSeq(), replies.lastAt().toEpochMilli()),
                replies.userIds().stream().map(UserId::value)));
  }

  private static String toArrayLiteral(Stream<Long> numbers) {
    return numbers.map(String::valueOf).collect(Collectors.joining(",", "{", "}"));
  }
}
