package io.kodama.app.demo;

import static io.kodama.app.demo.DemoScript.AIKO;
import static io.kodama.app.demo.DemoScript.BEN;
import static io.kodama.app.demo.DemoScript.HARU;
import static io.kodama.app.demo.DemoScript.MEI;

import io.kodama.app.demo.DemoScript.Conversation;
import io.kodama.model.RoomType;
import io.kodama.platform.image.PngEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The content of the channel "general". Its last screenful shows the main features together. */
final class GeneralChannel {

  private static final String CHECKLIST =
      """
      task,owner,status
      Offline maps,Ben,done
      Battery test on the trail,Mei,done
      Release notes in Japanese,Aiko,done
      Welcome screen,Haru,in review
      Store screenshots,Haru,to do
      Staged rollout,Ben,to do
      """;

  private GeneralChannel() {}

  static Conversation conversation() {
    return new Conversation(
        RoomType.CHANNEL,
        "general",
        "Team news · チームのお知らせ",
        List.of(AIKO, BEN, HARU, MEI),
        List.of(
            new Line(AIKO, 1530, "Welcome, everyone! みなさん、ようこそ 🌿"),
            new Line(
                AIKO, 1529, "This channel is for team news. English and Japanese are both fine."),
            new Line(HARU, 1522, "おはようございます！通知もちゃんと届いています。"),
            new Line(BEN, 1520, "Morning! Tip: search also covers #engineering and #builds."),
            new Line(MEI, 1515, "Hello from the train 👋 I'll be in around ten."),
            new Line(HARU, 1440, "新しいロゴの案を3つ、共有フォルダに置きました。感想をください。"),
            new Line(MEI, 1431, "The second one. I love the little tree spirit."),
            new Line(BEN, 1428, "Second one for me too."),
            new Line(AIKO, 1420, "じゃあ2番に決定！陽さん、ありがとう ✨").withReaction("🎉", BEN, MEI),
            new Line(
                BEN,
                190,
                "The 2.0 beta is out. Twelve minutes from merge to release, a new record."),
            new Line(AIKO, 186, "お疲れさまでした！Cake is in the kitchen 🍰"),
            new Line(MEI, 182, "On my way."),
            new Line(HARU, 64, "@aiko リリースノートの日本語を、夕方までに見てもらえますか？"),
            new Line(AIKO, 58, "確認しました。このままで大丈夫です！").withReaction("🙏", HARU),
            new Line(MEI, 47, "We launch 2.0 on Thursday at 10:00. Here's the checklist.")
                .withFile("launch-checklist.csv", () -> CHECKLIST.getBytes(StandardCharsets.UTF_8))
                .withPin()
                .withReaction("🚀", AIKO, BEN, HARU),
            new Line(HARU, 35, "New artwork for the welcome screen. What do you think?")
                .withFile("misty-ridges.png", () -> PngEncoder.encode(ForestImage.draw()))
                .withReaction("😍", AIKO, BEN, MEI)
                .withReaction("🌲", BEN, MEI),
            new Line(MEI, 32, "Love the mist! Is there room for the logo?").inThread(),
            new Line(HARU, 29, "Yes, top left. I kept the sky clear for it.")
                .inThread()
                .withReaction("👍", MEI),
            new Line(AIKO, 26, "屋久島の朝みたいで素敵ですね。これでいきましょう！")
                .inThread()
                .withReaction("🙌", HARU, BEN),
            new Line(BEN, 22, "I'll add it to today's build. Can you export a dark version too?")
                .inThread(),
            new Line(HARU, 20, "Sure, give me an hour 🌙").inThread(),
            new Line(BEN, 8, "Ramen after the launch? I'll book a table 🍜")
                .withPoll("Lunch", "Dinner")
                .withReaction("🙋", AIKO, HARU, MEI)));
  }
}
