package io.kodama.app.demo;

import static io.kodama.app.demo.DemoScript.AIKO;
import static io.kodama.app.demo.DemoScript.BEN;
import static io.kodama.app.demo.DemoScript.HARU;
import static io.kodama.app.demo.DemoScript.MEI;

import io.kodama.app.demo.DemoScript.Conversation;
import io.kodama.model.RoomType;
import java.util.List;

/** The content of the demo's group and direct message. */
final class PrivateRooms {

  private PrivateRooms() {}

  static Conversation trip() {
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

  static Conversation direct() {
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
