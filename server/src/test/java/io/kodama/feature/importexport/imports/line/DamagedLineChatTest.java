package io.kodama.feature.importexport.imports.line;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import io.kodama.feature.importexport.imports.RecordingImportSink;
import io.kodama.feature.importexport.imports.SkipReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests LINE chat histories that were edited, damaged or saved in an unusual locale. */
@Tag("system")
class DamagedLineChatTest {

  private static final String HEADING =
      "[LINE] Chat history with Ivy\nSaved on: 01/08/2024, 09:00\n\n";

  @TempDir private Path folder;

  private RecordingImportSink read(String text) throws IOException {
    Path file = Files.write(folder.resolve("chat.txt"), text.getBytes(UTF_8));
    return RecordingImportSink.from(new LineSource(file, UTF_8, ZoneOffset.UTC));
  }

  private static List<String> messages(RecordingImportSink sink) {
    return sink.messages.stream()
        .map(message -> Instant.ofEpochMilli(message.atMillis()) + " " + message.text())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r"})
  void shouldKeepADayThatHasAStrayLine(String lineEnd) throws IOException {
    String chat =
        """
        Sat, 01/06/2024
        (my note)
        09:01\tIvy\tone
        12:01\tLou\ttwo

        Sun, 01/07/2024
        (another note)
        13:45\tSol\tthree
        """;

    RecordingImportSink sink = read((HEADING + chat).replace("\n", lineEnd));

    assertThat(messages(sink))
        .containsExactly(
            "2024-01-06T09:01:00Z one", "2024-01-06T12:01:00Z two", "2024-01-07T13:45:00Z three");
    assertThat(sink.skipped)
        .satisfiesExactly(
            line -> assertThat(line).contains("chat.txt, line 5"),
            line -> assertThat(line).contains("chat.txt, line 10"));
  }

  @Test
  void shouldDistinguishStrayLineFromDateInDesktopMessage() throws IOException {
    RecordingImportSink sink =
        read(
            """
            2024.01.06 Saturday
            09:00 Ivy The party is on
            2024.02.03 Saturday
            at my place
            09:05 Lou Welcome to the group
            2024.01.07 Sunday
            (my note)
            08:00 Sol morning
            """);

    assertThat(messages(sink))
        .containsExactly(
            "2024-01-06T09:00:00Z The party is on\n2024.02.03 Saturday\nat my place",
            "2024-01-06T09:05:00Z Welcome to the group",
            "2024-01-07T08:00:00Z morning");
    assertThat(sink.skipReasons).containsExactly(SkipReason.BROKEN);
  }

  @Test
  void shouldReportMessagesWithoutADate() throws IOException {
    RecordingImportSink sink = read(HEADING + "some day\n09:01\tIvy\tone\n12:01\tLou\ttwo\n");

    assertThat(sink.skipReasons)
        .containsExactly(SkipReason.BROKEN, SkipReason.NO_TIME, SkipReason.NO_TIME);
  }

  @Test
  void shouldReadAnAmbiguousDateLikeTheOthersOfItsFile() throws IOException {
    // Both January 6 and June 1, 2024, were Saturdays.
    RecordingImportSink sink =
        read(HEADING + "Sat, 01/06/2024\n09:00\tIvy\ta\n\nThu, 13/06/2024\n09:00\tIvy\tb\n");

    assertThat(messages(sink)).containsExactly("2024-06-01T09:00:00Z a", "2024-06-13T09:00:00Z b");
  }

  @Test
  void shouldFollowTheDatesOfConcatenatedFiles() throws IOException {
    RecordingImportSink sink =
        read(HEADING + "2024/06/01(土)\n09:00\tIvy\tb\n\n2024/01/06(土)\n10:00\tIvy\ta\n");

    assertThat(messages(sink)).containsExactly("2024-01-06T10:00:00Z a", "2024-06-01T09:00:00Z b");
  }

  @ParameterizedTest
  @CsvSource({
    "2024/01/06（土）, 午後 9:05, 21:05",
    "'2024.01.06, Sat', 9:05\u202FPM, 21:05",
    "2024/01/06\u00A0Sat, 24:05, 00:05"
  })
  void shouldReadLocalFormsOfDatesAndTimes(String date, String time, String expected)
      throws IOException {
    assertThat(messages(read(HEADING + date + "\n" + time + "\tIvy\ta\n")))
        .containsExactly("2024-01-06T" + expected + ":00Z a");
  }

  @Test
  void shouldIgnoreInvisibleDifferences() throws IOException {
    RecordingImportSink phone =
        read("2024/01/06\n09:00\tRen\u00E9 B\ta\n09:01\tRene\u0301\u00A0B\tb\n");
    RecordingImportSink desktop =
        read("2024.01.06\n09:00\u00A0Ivy\u00A0hello\n09:01 Lou unsent a message. \n");

    assertThat(phone.users).hasSize(1);
    assertThat(desktop.texts()).containsExactly("hello");
    assertThat(desktop.skipReasons).containsExactly(SkipReason.SYSTEM);
  }

  @Test
  void shouldReportTheEndOfAnOverlongLine() throws IOException {
    RecordingImportSink sink =
        read(HEADING + "2024/01/06\n09:00\tIvy\t" + "a".repeat(2 << 20) + "\n");

    assertThat(sink.skipReasons).containsExactly(SkipReason.TOO_LONG);
  }

  /** Every line has a unique word. */
  @Test
  void shouldImportOrReportEveryLine() {
    List<String> forms =
        List.of(
            "",
            "2024/01/06(土)",
            "Sun, 01/07/2024",
            "2023.12.31 Sunday",
            "#",
            "#\"",
            "\"#",
            "09:00\tIvy\t#",
            "23:59\tLou\t\"#",
            "08:00\t#",
            "10:00\t\t#",
            "09:30 Ivy #",
            "25:61\t#");
    Fuzz.forEachSeed(
        random -> {
          StringBuilder chat = new StringBuilder();
          for (int line = 1; line <= 30; line++) {
            chat.append(Fuzz.pick(random, forms).replace("#", "w" + line + "w")).append('\n');
          }

          RecordingImportSink sink = read(chat.toString());

          String imported = sink.messages.toString();
          Pattern.compile("w(\\d+)w")
              .matcher(chat)
              .results()
              .filter(word -> !imported.contains(word.group()))
              // The continuation lines of a message without a date are reported with it.
              .filter(_ -> !sink.skipReasons.contains(SkipReason.NO_TIME))
              .forEach(
                  word ->
                      assertThat(sink.skipped)
                          .as(chat.toString())
                          .anyMatch(line -> line.contains("line " + word.group(1) + " ")));
        });
  }

  @Test
  void shouldReadRepetitionsInLinearTime() {
    List<String> tokens =
        List.of(
            "\n", "\"", " ", "2024/01/07\n", "\n2024/01/07\nx\n", "09:00\tIvy\t\"a\n", "added ");
    Fuzz.forEachRepetition(tokens, 200_000, text -> read("2024/01/06\n09:00\tIvy\t\"a\n" + text));
    Fuzz.forEachRepetition(tokens, 200_000, text -> read("2024/01/06\n09:00 Ivy " + text));
  }
}
