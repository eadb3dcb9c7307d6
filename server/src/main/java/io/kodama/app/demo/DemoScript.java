package io.kodama.app.demo;

import io.kodama.model.RoomType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The content of the demo: a small studio that plans a weekend on Yakushima. */
public record DemoScript(List<DemoUser> users, List<Conversation> conversations) {

  record DemoUser(String username, String displayName) {}

  /**
   * @param name null for a direct room
   * @param members usernames; the first owns the room
   */
  record Conversation(
      RoomType type, @Nullable String name, List<String> members, List<Line> lines) {}

  /**
   * @param minutesAgo the age of the message
   */
  record Line(String username, int minutesAgo, String text) {}

  static final String AIKO = "aiko";
  static final String BEN = "ben";
  static final String HARU = "haru";
  static final String MEI = "mei";

  public static final DemoScript STUDIO =
      new DemoScript(
          List.of(
              new DemoUser(AIKO, "Aiko Mori"),
              new DemoUser(BEN, "Ben Carter"),
              new DemoUser(HARU, "佐藤 陽"),
              new DemoUser(MEI, "Mei Lin")),
          List.of(general(), trip(), direct()));

  private static Conversation general() {
    return new Conversation(
        RoomType.CHANNEL,
        "general",
        List.of(AIKO, BEN, HARU, MEI),
        List.of(
            new Line(AIKO, 1530, "Welcome, everyone! みなさん、ようこそ 🌿"),
            new Line(AIKO, 1529, "From today on we talk here. English and Japanese are both fine."),
            new Line(HARU, 1522, "おはようございます！通知もちゃんと届いています。"),
            new Line(
                BEN, 1520, "Morning! Scrolled all the way up and nothing is missing. I like it."),
            new Line(
                MEI,
                1515,
                "Just pulled the train cable out of my laptop… I mean, lost the Wi-Fi in the tunnel. It caught up by itself 👏"),
            new Line(HARU, 1440, "新しいロゴの案を3つ、共有フォルダに置きました。感想をください。"),
            new Line(
                MEI,
                1431,
                "The second one. The little tree spirit looks like it is about to answer."),
            new Line(BEN, 1428, "Second one for me too."),
            new Line(AIKO, 1420, "じゃあ2番に決定！陽さん、ありがとう ✨"),
            new Line(
                BEN, 190, "Release is out. Twelve minutes from merge to production, a new record."),
            new Line(AIKO, 186, "お疲れさまでした！Cake is in the kitchen 🍰"),
            new Line(MEI, 182, "On my way."),
            new Line(HARU, 64, "@aiko リリースノートの日本語を、夕方までに見てもらえますか？")));
  }

  private static Conversation trip() {
    return new Conversation(
        RoomType.GROUP,
        "屋久島 Yakushima trip",
        List.of(HARU, AIKO, MEI),
        List.of(
            new Line(HARU, 320, "来月の連休、屋久島に行きませんか？木霊に会えるかもしれません。"),
            new Line(MEI, 312, "Yes!! I have wanted to see the moss forest for years."),
            new Line(AIKO, 305, "行きたい！白谷雲水峡なら、初めてでも歩けますよね。"),
            new Line(HARU, 298, "はい、往復で4時間くらいです。雨具は忘れずに ☔"),
            new Line(MEI, 290, "They say it rains 35 days a month there 😄"),
            new Line(AIKO, 284, "宿は私が予約します。3人で2泊、金曜の朝出発でいい？"),
            new Line(HARU, 280, "お願いします！"),
            new Line(MEI, 275, "Perfect. I will bring the good thermos and far too many snacks.")));
  }

  private static Conversation direct() {
    return new Conversation(
        RoomType.DIRECT,
        null,
        List.of(AIKO, BEN),
        List.of(
            new Line(BEN, 95, "Do you have ten minutes this afternoon to look at my slides?"),
            new Line(AIKO, 91, "Sure, 15:30 works for me."),
            new Line(BEN, 90, "Great. One question first: is「お世話になっております」right to open with?"),
            new Line(AIKO, 88, "For clients, yes. For us, just「おはよう」is fine 😊"),
            new Line(BEN, 86, "ありがとう！See you at half past three.")));
  }
}
