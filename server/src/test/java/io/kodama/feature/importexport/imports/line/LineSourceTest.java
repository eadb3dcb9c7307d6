package io.kodama.feature.importexport.imports.line;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.SeededProperty;
import io.kodama.feature.importexport.imports.RecordingImportSink;
import io.kodama.feature.importexport.imports.SkipReason;
import io.kodama.feature.importexport.imports.SourceMessage;
import io.kodama.feature.importexport.imports.SourceRoom;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests LINE chat histories as saved by the mobile and desktop apps. */
class LineSourceTest {

  private static final ZoneId TOKYO = ZoneId.of("Asia/Tokyo");

  private static final List<String> TEXTS =
      List.of(
          "おはよう",
          "[写真]",
          "一行目\n\n三行目",
          "2026/05/11(月)\n09:00\tゆず\tこれは本文です\n以上",
          "\"川\"という字",
          "\"閉じない",
          "\"どちらも\"",
          "彼は「\"はい\"」と\n言った",
          "タブ\tも本文",
          "10:30 に集合",
          "see you\nat 9:00PM");

  @TempDir private Path folder;

  private RecordingImportSink read(String name, String text, Charset charset) {
    try {
      Path file = Files.write(folder.resolve(name), text.getBytes(charset));
      return RecordingImportSink.from(new LineSource(file, charset, TOKYO));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private RecordingImportSink read(String text) {
    return read("talk.txt", text, StandardCharsets.UTF_8);
  }

  private record Format(String day, boolean isTwelve, String end) {

    static Format any(Random random) {
      return new Format(
          List.of("%1$tY/%1$tm/%1$td(月)", "%1$tY.%1$tm.%1$td Monday", "%1$ta, %1$tm/%1$td/%1$tY")
              .get(random.nextInt(3)),
          random.nextBoolean(),
          random.nextBoolean() ? "\n" : "\r\n");
    }

    String time(int minute) {
      int hour = minute / 60;
      return isTwelve
          ? "%s%d:%02d".formatted(hour < 12 ? "午前" : "午後", hour % 12, minute % 60)
          : "%02d:%02d".formatted(hour, minute % 60);
    }
  }

  @Test
  void shouldReadEveryMobileFormat() {
    SeededProperty.check(
        random -> {
          Format format = Format.any(random);
          StringBuilder file = new StringBuilder("[LINE] ゆずとのトーク履歴\n保存日時：2026/05/12 21:40\n");
          List<String> expected = new ArrayList<>();
          LocalDate day = LocalDate.of(2026, 5, 4);
          for (int d = 0; d < 3; d++) {
            file.append("\n").append(String.format(Locale.ENGLISH, format.day(), day));
            file.append("\n");
            int minute = 0;
            for (int i = 0; i < random.nextInt(6); i++) {
              minute += random.nextInt(200);
              String text = TEXTS.get(random.nextInt(TEXTS.size()));
              String sender = random.nextBoolean() ? "ゆず" : "森野 まる";
              String quoted = text.contains("\n") ? "\"" + text + "\"" : text;
              file.append("%s\t%s\t%s\n".formatted(format.time(minute), sender, quoted));
              Instant at = day.atStartOfDay(TOKYO).plusMinutes(minute).toInstant();
              expected.add("%s %s %s".formatted(at, sender, text));
            }
            day = day.plusDays(1 + random.nextInt(40));
          }

          RecordingImportSink sink = read(file.toString().replace("\n", format.end()));

          assertThat(sink.messages).extracting(LineSourceTest::line).isEqualTo(expected);
        });
  }

  private static String line(SourceMessage message) {
    return "%s %s %s"
        .formatted(
            Instant.ofEpochMilli(message.atMillis()),
            message.author().substring("line:".length()),
            message.text());
  }

  @Test
  void shouldReadDesktopFormat() {
    RecordingImportSink sink =
        read(
            "川あそび.txt",
            """
            2026.06.01 月曜日
            09:00 森野 まる おはよう
            09:01 森野 まる 舟は
            08:00 に来ます
            09:02 ゆず スタンプ
            09:03 ゆずがメッセージの送信を取り消しました
            09:04 森野 まる では のちほど
            """,
            StandardCharsets.UTF_8);

    assertThat(sink.messages)
        .extracting(message -> message.author() + " " + message.text())
        .containsExactly(
            "line:森野 まる おはよう", "line:森野 まる 舟は\n08:00 に来ます", "line:ゆず スタンプ", "line:森野 まる では のちほど");
    assertThat(sink.skipReasons).containsExactly(SkipReason.SYSTEM);
    assertThat(sink.rooms.values()).extracting(SourceRoom::name).containsExactly("川あそび");
  }

  @Test
  void shouldDetectParticipantsOfDirectChat() {
    RecordingImportSink sink =
        read("[LINE] Chat history with Yuzu\n\nMon, 05/04/2026\n9:02PM\tMaru\tHi\n");

    assertThat(sink.rooms.values())
        .singleElement()
        .satisfies(
            room -> {
              assertThat(room.kind()).isEqualTo(SourceRoom.Kind.DIRECT);
              assertThat(room.members()).containsExactlyInAnyOrder("line:Maru", "line:Yuzu");
            });
  }
}
