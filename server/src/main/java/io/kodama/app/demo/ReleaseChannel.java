package io.kodama.app.demo;

import static io.kodama.app.demo.DemoScript.AIKO;
import static io.kodama.app.demo.DemoScript.BEN;
import static io.kodama.app.demo.DemoScript.HARU;
import static io.kodama.app.demo.DemoScript.MEI;

import io.kodama.app.demo.DemoScript.Conversation;
import io.kodama.model.MessageRequest.Kind;
import io.kodama.model.RoomType;
import java.util.List;

/** The content of the channel "release": a shared note, tasks, an approval and a daily stand-up. */
final class ReleaseChannel {

  private static final String PLAN =
      """
      # Release plan
      Everyone can edit this note. このノートは全員が編集できます。

      ## Before
      - [x] Freeze the code
      - [x] Translate the store listing
      - [ ] Brief the support team

      ## After
      - [ ] Watch the error dashboard
      - [ ] Write the retrospective""";

  private static final String STAND_UP = "Stand-up: what is your plan for today? 今日の予定をスレッドにどうぞ。";

  private ReleaseChannel() {}

  static Conversation conversation() {
    return new Conversation(
        RoomType.CHANNEL,
        "release",
        "Every member can pin messages, set this topic and add colleagues",
        List.of(BEN, AIKO, HARU, MEI),
        List.of(
            new Line(BEN, 1400, PLAN).asNote().withPin(),
            new Line(BEN, 170, STAND_UP),
            new Line(MEI, 165, "Final icons, then the press kit.").inThread(),
            new Line(MEI, 150, "Please proofread the press release.")
                .withRequest(Kind.TASK, 1, AIKO),
            new Line(HARU, 140, "サポート向けのFAQを確認してください。").withRequest(Kind.TASK, 3, AIKO, BEN),
            new Line(AIKO, 130, "Please upload the tablet screenshots.")
                .withRequest(Kind.TASK, 2, HARU),
            new Line(BEN, 120, "May I buy two test phones for ¥96,000?")
                .withRequest(Kind.APPROVAL, 2, AIKO)),
        STAND_UP);
  }
}
