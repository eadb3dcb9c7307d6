package io.kodama.feature.importexport.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class MessageSpoolTest {

  private static final int MESSAGES = 60;
  private static final String LARGE_TEXT = "あ".repeat(1 << 20);

  /**
   * A killed import cannot clean up, so any visible temporary file would leave message content
   * behind.
   */
  @Test
  void shouldSortBeyondMemoryWithoutVisibleTempFiles() throws IOException {
    Set<Path> before = files();
    try (MessageSpool spool = new MessageSpool()) {
      for (int i = MESSAGES; i > 0; i--) {
        spool.add(message(i % 2 == 0 ? "even" : "odd", i));
      }
      assertThat(files()).isSubsetOf(before);

      List<Long> read = new ArrayList<>();
      spool.forEach(message -> read.add(message.order()));

      List<Long> expected = new ArrayList<>();
      for (long i = 2; i <= MESSAGES; i += 2) {
        expected.add(i);
      }
      for (long i = 1; i <= MESSAGES; i += 2) {
        expected.add(i);
      }
      assertThat(read).isEqualTo(expected);
    }
  }

  @Test
  void shouldKeepTheOrderOfTiesAcrossFilesAndEveryField() throws IOException {
    List<SourceMessage> added = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      added.add(
          new SourceMessage(
              "room",
              "author" + i % 3,
              1_000 + i,
              7,
              "m" + i,
              i % 2 == 0 ? null : "m0",
              i % 3 == 0,
              LARGE_TEXT + i,
              2_000 + i,
              i % 5 == 0,
              List.of(new SourceMessage.SourceReaction("🍵", "bob")),
              List.of(new SourceFile("a.txt", null, "https://example.com/" + i))));
    }
    List<SourceMessage> read = new ArrayList<>();

    try (MessageSpool spool = new MessageSpool()) {
      for (SourceMessage message : added) {
        spool.add(message);
      }
      spool.forEach(read::add);
    }

    assertThat(read).isEqualTo(added);
  }

  private static SourceMessage message(String room, long order) {
    return new SourceMessage(
        room,
        "ann",
        order,
        order,
        "m" + order,
        null,
        false,
        LARGE_TEXT,
        0,
        false,
        List.of(),
        List.of());
  }

  private static Set<Path> files() throws IOException {
    Set<Path> files = new HashSet<>();
    Path folder = Path.of(System.getProperty("java.io.tmpdir"));
    try (DirectoryStream<Path> spooled = Files.newDirectoryStream(folder, "kodama-scratch*")) {
      spooled.forEach(files::add);
    }
    return files;
  }
}
