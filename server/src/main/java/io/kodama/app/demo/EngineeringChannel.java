package io.kodama.app.demo;

import static io.kodama.app.demo.DemoScript.AIKO;
import static io.kodama.app.demo.DemoScript.BEN;
import static io.kodama.app.demo.DemoScript.HARU;
import static io.kodama.app.demo.DemoScript.MEI;

import io.kodama.app.demo.DemoScript.Conversation;
import io.kodama.model.RoomType;
import java.util.List;

/** The content of the channel "engineering": five weeks of technical discussion to search. */
final class EngineeringChannel {

  private EngineeringChannel() {}

  static Conversation conversation() {
    return new Conversation(
        RoomType.CHANNEL,
        "engineering",
        List.of(AIKO, BEN, HARU, MEI),
        List.of(
            new Line(
                BEN,
                at(35, 0),
                "The offline map download fails at about 80% on slow connections. Has anyone else seen it?"),
            new Line(MEI, at(35, 7), "Yes, on the train. It starts again from zero every time.")
                .inThread(),
            new Line(
                    BEN,
                    at(35, 10),
                    "Found it. The timeout is 30 seconds for the whole file, not for each chunk.")
                .inThread(),
            new Line(AIKO, at(35, 18), "山では電波が弱いので、途中から再開できるようにしたいですね。").inThread(),
            new Line(
                    BEN,
                    at(35, 22),
                    "Agreed. I'll switch to range requests so that downloads can resume.")
                .inThread(),
            new Line(HARU, at(33, 35), "地図の等高線、ダークモードだとほとんど見えないです。色を調整してもいいですか？"),
            new Line(AIKO, at(33, 40), "お願いします。屋外でも読めるように、コントラストは高めで。"),
            new Line(HARU, at(33, 50), "了解です。明日、晴れたら屋上で確認してみます。"),
            new Line(
                MEI,
                at(33, 56),
                "Please check the trail colors for color blindness too. Red and green are next to each other."),
            new Line(HARU, at(33, 58), "Good point. I'll make the difficult trails dashed."),
            new Line(
                    AIKO,
                    at(31, 70),
                    "How we review code: keep pull requests small, get one approval, and merge only when the build is green.")
                .withPin()
                .withReaction("👍", BEN, HARU),
            new Line(BEN, at(31, 73), "Can we add \"reply within one working day\"?"),
            new Line(AIKO, at(31, 81), "Yes. If you can't, say so and pass it on."),
            new Line(
                MEI,
                at(29, 1),
                """
                The trail search takes two seconds in staging. This is the slow query:
                ```sql
                SELECT id, name FROM trails
                WHERE region_id = 46
                ORDER BY rating DESC
                LIMIT 20;
                ```"""),
            new Line(BEN, at(29, 10), "Is there an index on `region_id`?").inThread(),
            new Line(MEI, at(29, 15), "No, it's a sequential scan over 900,000 rows.").inThread(),
            new Line(
                    BEN,
                    at(29, 25),
                    """
                Try this:
                ```sql
                CREATE INDEX CONCURRENTLY trails_by_region
                  ON trails (region_id, rating DESC);
                ```""")
                .inThread(),
            new Line(MEI, at(29, 31), "Down to 4 ms. Thanks!")
                .inThread()
                .withReaction("🎉", AIKO, BEN, HARU),
            new Line(AIKO, at(27, 36), "来週の火曜日、データベースのメンテナンスをします。停止は10分ほどの予定です。"),
            new Line(
                BEN,
                at(27, 43),
                "In English: database maintenance next Tuesday, about ten minutes of downtime."),
            new Line(HARU, at(27, 46), "アプリ内のお知らせは私が用意します。"),
            new Line(MEI, at(27, 54), "I'll test restoring the backup the day before."),
            new Line(
                MEI,
                at(25, 64),
                "Battery report from my hike: six hours of GPS tracking used 58%. That's too much."),
            new Line(BEN, at(25, 73), "How often do we read the location?"),
            new Line(MEI, at(25, 78), "Every second, even when you stop for lunch."),
            new Line(AIKO, at(25, 88), "止まっている間は30秒おきで十分だと思います。加速度センサーで判定できませんか？"),
            new Line(MEI, at(25, 94), "I think so. I'll try it on a branch."),
            new Line(HARU, at(23, 9), "「やくしま」で検索しても「屋久島」が出てこない、という問い合わせが来ています。"),
            new Line(AIKO, at(23, 16), "読みがなのデータはあるので、検索対象に追加すれば直るはずです。").inThread(),
            new Line(BEN, at(23, 19), "Should romaji work too? I always type \"yakushima\".")
                .inThread(),
            new Line(AIKO, at(23, 27), "Yes, let's support kanji, kana and romaji.").inThread(),
            new Line(HARU, at(23, 31), "ステージングで確認しました。3通りともヒットします！")
                .inThread()
                .withReaction("🙌", AIKO, BEN, MEI),
            new Line(
                BEN,
                at(21, 44),
                "Reminder: the TLS certificate for the tile server expires in two weeks."),
            new Line(MEI, at(21, 49), "Isn't it renewed automatically?"),
            new Line(BEN, at(21, 59), "It was, until we closed port 80 in the firewall 😅"),
            new Line(MEI, at(21, 65), "I'll move it to the DNS challenge and add an alert."),
            new Line(
                AIKO,
                at(19, 72),
                """
                Incident summary: photo uploads failed for 25 minutes because the disk was full. No data was lost.

                - **Cause:** temporary files were never deleted
                - **Fix:** an hourly cleanup job
                - **Next:** an alert at 80% disk usage"""),
            new Line(HARU, at(19, 79), "問い合わせは3件でした。すべて返信済みです。"),
            new Line(BEN, at(19, 82), "Thanks for handling it so quickly, both of you."),
            new Line(
                MEI,
                at(17, 3),
                "`SyncQueueTest` failed again and passed on the second run. I'd like to fix it properly."),
            new Line(
                    BEN,
                    at(17, 7),
                    "It sleeps for 100 ms and hopes that the upload is done. My fault.")
                .inThread(),
            new Line(
                    MEI,
                    at(17, 16),
                    """
                I replaced the sleep with a fake clock:
                ```kotlin
                clock.advanceBy(30.seconds)
                queue.runPending()
                assertEquals(0, queue.size)
                ```""")
                .inThread(),
            new Line(MEI, at(17, 21), "500 runs, no failures. The flaky test is fixed.")
                .inThread()
                .withReaction("🎉", AIKO, BEN),
            new Line(HARU, at(15, 31), "文字サイズを最大にすると、設定画面のボタンがはみ出します。"),
            new Line(AIKO, at(15, 37), "アクセシビリティの問題なので、リリース前に直しましょう。"),
            new Line(HARU, at(15, 39), "折り返すように修正しました。レビューをお願いします。"),
            new Line(
                BEN,
                at(15, 46),
                "Approved. I also tried it with the screen reader, and the labels are fine."),
            new Line(
                BEN,
                at(13, 59),
                "Should we cache the weather forecast? We're close to the provider's rate limit on weekends."),
            new Line(
                MEI, at(13, 67), "Fifteen minutes per mountain would remove most of the requests."),
            new Line(AIKO, at(13, 71), "警報だけはキャッシュしないでください。安全に関わるので。"),
            new Line(BEN, at(13, 80), "Of course. Forecasts are cached, warnings are always live."),
            new Line(
                    MEI,
                    at(11, 87),
                    "Second battery test, same trail: 31% in six hours, down from 58%.")
                .withReaction("🔋", AIKO, BEN, HARU),
            new Line(AIKO, at(11, 97), "すごい！これなら日帰り登山には十分ですね。"),
            new Line(HARU, at(11, 103), "Can I mention that in the release notes?"),
            new Line(MEI, at(11, 105), "Sure, but say \"up to\". It was a warm day."),
            new Line(
                AIKO,
                at(9, 25),
                "The crash rate went up on Android 12. The stack trace shows a `NullPointerException` in the GPX import."),
            new Line(
                    BEN,
                    at(9, 28),
                    "It happens when a track has no elevation data. Some watches leave it out.")
                .inThread(),
            new Line(HARU, at(9, 36), "再現できるファイルを持っています。テストに追加しておきますね。").inThread(),
            new Line(BEN, at(9, 40), "Fixed. We now look up the elevation from the map.")
                .inThread(),
            new Line(HARU, at(7, 53), "登山届の画面、入力項目を12個から6個に減らしました。"),
            new Line(MEI, at(7, 58), "Much easier. Does it remember the emergency contact?"),
            new Line(HARU, at(7, 68), "Yes, from the second time on."),
            new Line(AIKO, at(7, 74), "提出前の確認画面だけは残しておいてください。"),
            new Line(
                BEN,
                at(5, 81),
                """
                Rollback steps, in case we need them at launch:
                ```sh
                kubectl rollout undo deployment/api
                kubectl rollout status deployment/api
                ```"""),
            new Line(MEI, at(5, 88), "I tried it in staging. It takes about 40 seconds."),
            new Line(
                AIKO, at(5, 91), "Does the old version still work after the database migration?"),
            new Line(BEN, at(5, 99), "Yes, the migration only adds columns."),
            new Line(
                MEI,
                at(3, 19),
                "Load test results: 2,000 requests per second with a p99 latency of 180 ms."),
            new Line(AIKO, at(3, 28), "連休のピークの3倍ですね。十分だと思います。"),
            new Line(BEN, at(3, 33), "What's the bottleneck after that?"),
            new Line(
                MEI,
                at(3, 43),
                "The database connection pool. We can raise the limit if we have to."),
            new Line(
                    AIKO,
                    at(1, 47),
                    "Code freeze for 2.0 starts today. Only bug fixes from now on, please.")
                .withReaction("👍", BEN, HARU, MEI),
            new Line(HARU, at(1, 49), "翻訳の修正は入れてもいいですか？"),
            new Line(AIKO, at(1, 56), "はい、文言だけなら大丈夫です。"),
            new Line(BEN, at(1, 59), "I'm on call for launch week. Mei is my backup.")));
  }

  /** Returns the age in minutes of a message sent this many minutes into an earlier day. */
  private static int at(int daysAgo, int minute) {
    return daysAgo * 24 * 60 - minute;
  }
}
