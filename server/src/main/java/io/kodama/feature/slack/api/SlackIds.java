package io.kodama.feature.slack.api;

import io.kodama.model.FileId;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.util.Locale;
import java.util.Optional;

/** Converts IDs. A Slack ID is a letter for its kind, followed by Kodama's ID in base 36. */
public final class SlackIds {
  /** A server is one workspace. */
  public static final String TEAM = "T00KODAMA00";

  /** Tools recognize an ID by a pattern with at least eight digits. */
  private static final int MIN_DIGITS = 10;

  private SlackIds() {}

  /** Returns the team's domain, which is the host of the server's public URL. */
  public static String teamDomain(String baseUrl) {
    return baseUrl.replaceAll("^\\w+://|(:\\d+)?(/.*)?$", "");
  }

  public static String user(UserId user) {
    return format('U', user.value());
  }

  public static String bot(UserId bot) {
    return format('B', bot.value());
  }

  public static String app(UserId bot) {
    return format('A', bot.value());
  }

  public static String channel(Room room) {
    return channel(room.roomId(), room.type());
  }

  public static String channel(RoomId room, RoomType type) {
    return format(type == RoomType.DIRECT ? 'D' : 'C', room.value());
  }

  public static String file(FileId file) {
    return format('F', file.value());
  }

  public static String view(long view) {
    return format('V', view);
  }

  public static String userGroup(long group) {
    return format('S', group);
  }

  public static String scheduledMessage(long id) {
    return format('Q', id);
  }

  public static Optional<Long> parseScheduledMessage(String text) {
    return parse("Q", text);
  }

  public static Optional<UserId> parseUser(String text) {
    return parse("UW", text).map(UserId::new);
  }

  public static Optional<UserId> parseBot(String text) {
    return parse("B", text).map(UserId::new);
  }

  public static Optional<RoomId> parseChannel(String text) {
    return parse("CDG", text).map(RoomId::new);
  }

  public static Optional<FileId> parseFile(String text) {
    return parse("F", text).map(FileId::new);
  }

  public static Optional<Long> parseView(String text) {
    return parse("V", text);
  }

  public static Optional<Long> parseUserGroup(String text) {
    return parse("S", text);
  }

  private static String format(char kind, long id) {
    String digits = Long.toString(id, Character.MAX_RADIX).toUpperCase(Locale.ROOT);
    return kind + "0".repeat(Math.max(0, MIN_DIGITS - digits.length())) + digits;
  }

  private static Optional<Long> parse(String kinds, String text) {
    if (text.length() <= MIN_DIGITS || kinds.indexOf(text.charAt(0)) < 0) {
      return Optional.empty();
    }
    try {
      return Optional.of(Long.parseLong(text, 1, text.length(), Character.MAX_RADIX))
          .filter(id -> id > 0 && format(text.charAt(0), id).equals(text));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }
}
