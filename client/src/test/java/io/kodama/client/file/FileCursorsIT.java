package io.kodama.client.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileCursorsIT {

  @TempDir Path folder;

  @Test
  void shouldPersistLastPositionOfEachRoom() {
    Path file = folder.resolve("cursors");
    try (FileCursors cursors = FileCursors.open(file)) {
      assertThat(cursors.load()).isEmpty();
      cursors.put("a", 1);
      cursors.put("b", 7);
      cursors.put("a", 2);
    }
    try (FileCursors cursors = FileCursors.open(file)) {
      assertThat(cursors.load()).isEqualTo(Map.of("a", 2L, "b", 7L));
    }
  }

  @Test
  void shouldPersistChangeRevisions() {
    Path file = folder.resolve("cursors");
    try (FileCursors cursors = FileCursors.open(file)) {
      cursors.putRev("a", 3); // before the first message
      cursors.put("a", 1);
      cursors.put("b", 1);
      cursors.putRev("b", 4);
      cursors.put("b", 2);
      cursors.put("c", 1);
    }
    try (FileCursors cursors = FileCursors.open(file)) {
      assertThat(cursors.load()).isEqualTo(Map.of("a", 1L, "b", 2L, "c", 1L));
      assertThat(cursors.loadRevs()).isEqualTo(Map.of("a", 3L, "b", 4L));
    }
  }

  @Test
  void shouldOpenRelease1File() throws IOException {
    Path file = folder.resolve("cursors");
    Files.write(
        file,
        Base64.getDecoder()
            .decode(
                "S0RNQ1VSMQoAAAALm50ROgABYQAAAAAAAAAFAAAAC2MJbeQAAWIAAAAAAAAABwAAAAuIzeLOAAFhAAAA"
                    + "AAAAAAY="));

    try (FileCursors cursors = FileCursors.open(file)) {
      assertThat(cursors.load()).isEqualTo(Map.of("a", 6L, "b", 7L));
      assertThat(cursors.loadRevs()).isEmpty();
    }
  }

  @Test
  void shouldCompactFile() throws IOException {
    Path file = folder.resolve("cursors");
    try (FileCursors cursors = FileCursors.open(file)) {
      for (int seq = 1; seq <= 30_000; seq++) {
        cursors.put("room" + seq % 3, seq);
      }
    }

    assertThat(Files.size(file)).isLessThan(270_000);
    try (FileCursors cursors = FileCursors.open(file)) {
      assertThat(cursors.load())
          .isEqualTo(Map.of("room0", 30_000L, "room1", 29_998L, "room2", 29_999L));
    }
  }
}
