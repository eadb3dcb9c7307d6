package io.kodama.app.demo;

import static io.kodama.app.demo.DemoScript.AIKO;
import static io.kodama.app.demo.DemoScript.BEN;
import static io.kodama.app.demo.DemoScript.BUILD_BOT;
import static io.kodama.app.demo.DemoScript.HARU;
import static io.kodama.app.demo.DemoScript.MEI;

import io.kodama.app.demo.DemoScript.Conversation;
import io.kodama.model.RoomType;
import java.util.ArrayList;
import java.util.List;

/** The content of the channel "builds": five weeks of a bot's reports, generated from templates. */
final class BuildsChannel {

  private static final int DAYS = 35;
  private static final int BUILDS_PER_DAY = 5;
  private static final int FIRST_BUILD = 1200;
  private static final int BUILDS_PER_FAILURE = 23;

  private static final List<String> BRANCHES =
      List.of("main", "offline-maps", "main", "trail-search", "dark-mode", "main", "gps-battery");
  private static final List<String> TESTS =
      List.of("TileCacheTest", "GpxImportTest", "SyncQueueTest", "ForecastTest", "KanaSearchTest");
  private static final List<String> DEVELOPERS = List.of(BEN, HARU, MEI, AIKO);

  /** One for each of {@link #DEVELOPERS}. */
  private static final List<String> RESPONSES =
      List.of(
          "That's my change. Fixing it now.",
          "すみません、私の変更が原因です。すぐ直します。",
          "I can reproduce it locally. A fix is on the way.",
          "テストデータが古いようです。更新しておきます。");

  private BuildsChannel() {}

  static Conversation conversation() {
    List<Line> lines = new ArrayList<>();
    for (int build = 0; build < DAYS * BUILDS_PER_DAY; build++) {
      int day = build / BUILDS_PER_DAY;
      int slot = build % BUILDS_PER_DAY;
      int minutesAgo = (DAYS - day) * 24 * 60 - slot * 70 - build * 13 % 40;
      if (build % BUILDS_PER_FAILURE == BUILDS_PER_FAILURE / 2) {
        lines.addAll(failed(build, minutesAgo));
      } else {
        lines.add(passed(build, minutesAgo));
      }
      if (slot == BUILDS_PER_DAY - 1) {
        String text = "🚀 Deployed `2.0.0-dev.%s` to staging.".formatted(day + 1);
        lines.add(new Line(BUILD_BOT, minutesAgo - 10, text));
      }
    }
    return new Conversation(
        RoomType.CHANNEL, "builds", List.of(AIKO, BEN, HARU, MEI, BUILD_BOT), List.copyOf(lines));
  }

  private static Line passed(int build, int minutesAgo) {
    String text =
        "✅ Build %s passed on `%s`: %s tests in %s min %s s."
            .formatted(
                FIRST_BUILD + build,
                pick(BRANCHES, build),
                640 + build / 2,
                3 + build % 3,
                build * 37 % 60);
    return new Line(BUILD_BOT, minutesAgo, text);
  }

  private static List<Line> failed(int build, int minutesAgo) {
    int failure = build / BUILDS_PER_FAILURE;
    String developer = pick(DEVELOPERS, failure);
    String text =
        "❌ Build %s failed on `%s`: 1 failure in `%s`."
            .formatted(FIRST_BUILD + build, pick(BRANCHES, build), pick(TESTS, failure));
    return List.of(
        new Line(BUILD_BOT, minutesAgo, text).withReaction("👀", developer),
        new Line(developer, minutesAgo - 4, pick(RESPONSES, failure)));
  }

  private static String pick(List<String> choices, int index) {
    return choices.get(index % choices.size());
  }
}
