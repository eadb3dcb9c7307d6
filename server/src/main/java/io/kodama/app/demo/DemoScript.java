package io.kodama.app.demo;

import io.kodama.model.RoomType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The content of the demo: a small studio that builds a hiking app. */
public record DemoScript(List<DemoUser> users, DemoUser bot, List<Conversation> conversations) {

  record DemoUser(String username, String displayName, String jobTitle, String department) {}

  /**
   * @param name null for a direct room
   * @param members usernames; the first owns the room
   * @param lines oldest first. A line's index determines its client ID, so released lines must keep
   *     their index and author. Add new lines at the end.
   * @param standUp a message that the owner repeats on working days, or null
   */
  record Conversation(
      RoomType type,
      @Nullable String name,
      String topic,
      List<String> members,
      List<Line> lines,
      @Nullable String standUp) {

    Conversation(
        RoomType type,
        @Nullable String name,
        String topic,
        List<String> members,
        List<Line> lines) {
      this(type, name, topic, members, lines, null);
    }

    Conversation(RoomType type, @Nullable String name, List<String> members, List<Line> lines) {
      this(type, name, "", members, lines);
    }
  }

  static final String AIKO = "aiko";
  static final String BEN = "ben";
  static final String HARU = "haru";
  static final String MEI = "mei";
  static final String BUILD_BOT = "demo-builds";

  public static final DemoScript STUDIO =
      new DemoScript(
          List.of(
              new DemoUser(AIKO, "Aiko Mori", "Product manager", "Product"),
              new DemoUser(BEN, "Ben Carter", "Developer", "Engineering"),
              new DemoUser(HARU, "佐藤 陽", "エンジニア", "開発部"),
              new DemoUser(MEI, "Mei Lin", "Designer", "Design")),
          new DemoUser(BUILD_BOT, "Build Bot", "", ""),
          List.of(
              GeneralChannel.conversation(),
              PrivateRooms.trip(),
              PrivateRooms.direct(),
              EngineeringChannel.conversation(),
              ReleaseChannel.conversation(),
              BuildsChannel.conversation()));
}
