package io.kodama.core.store.postgres;

import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.Placement;
import io.kodama.model.Replies;
import io.kodama.model.Revision;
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
public final class MessageDetails {

  private static final int MENTION_NUMBERS = 3;
  private static final int EVERYBODY = 0;

  private MessageDetails() {}

  /**
   * Returns the message with its details.
   *
   * @param seq the index of the column that shows whether the row exists; the other columns follow
   *     it
   */
  static Message read(Message message, ResultSet row, int seq) throws SQLException {
    Placement placement =
        new Placement(
            SqlValues.longOrNull(row, seq + 5),
            SqlValues.longOrNull(row, seq + 6),
            row.getBoolean(seq + 7),
            row.getBoolean(seq + 8));
    Revision revision =
        new Revision(
            row.getLong(seq + 1),
            SqlValues.instantOrNull(row, seq + 2),
            SqlValues.instantOrNull(row, seq + 3),
            ReactionsJson.read(row.getString(seq + 4)),
            replies(numbers(row, seq + 10)));
    return message
        .with(placement.isPlain() ? Placement.PLAIN : placement, mentions(numbers(row, seq + 9)))
        .with(FileRow.read(row.getString(seq + 11)))
        .withButtons(ButtonsJson.read(row.getString(seq + 12)))
        .with(revision);
  }

  /** Reads an array column. Returns an empty array for null. */
  static Long[] numbers(ResultSet row, int column) throws SQLException {
    Array numbers = row.getArray(column);
    return numbers == null ? new Long[0] : (Long[]) numbers.getArray();
  }

  private static List<Mention> mentions(Long[] numbers) {
    List<Mention> mentions = new ArrayList<>(numbers.length / MENTION_NUMBERS);
    for (int i = 0; i < numbers.length; i += MENTION_NUMBERS) {
      long user = numbers[i + 2];
      mentions.add(
          new Mention(
              numbers[i].intValue(),
              numbers[i + 1].intValue(),
              user == EVERYBODY ? null : new UserId(user)));
    }
    return List.copyOf(mentions);
  }

  /** Returns the mentions as an array literal, or null if there are none. */
  public static @Nullable String write(List<Mention> mentions) {
    return mentions.isEmpty()
        ? null
        : literal(
            mentions.stream()
                .flatMap(
                    m ->
                        Stream.of(
                            (long) m.from(),
                            (long) m.to(),
                            m.userId() == null ? EVERYBODY : m.userId().value())));
  }

  static @Nullable Replies replies(Long[] numbers) {
    return numbers.length == 0
        ? null
        : new Replies(
            numbers[0],
            numbers[1],
            Instant.ofEpochMilli(numbers[2]),
            Arrays.stream(numbers).skip(3).map(UserId::new).toList());
  }

  /** Returns the thread summary as an array literal, or null if there is none. */
  static @Nullable String write(@Nullable Replies replies) {
    return replies == null
        ? null
        : literal(
            Stream.concat(
                Stream.of(replies.count(), replies.lastSeq(), replies.lastAt().toEpochMilli()),
                replies.userIds().stream().map(UserId::value)));
  }

  private static String literal(Stream<Long> numbers) {
    return numbers.map(String::valueOf).collect(Collectors.joining(",", "{", "}"));
  }
}
