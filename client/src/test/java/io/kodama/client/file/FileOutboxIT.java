package io.kodama.client.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.client.OutboxStore.Pending;
import io.kodama.client.frame.NewPoll;
import io.kodama.client.frame.NewPost;
import io.kodama.client.frame.NewRequest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileOutboxIT {

  /** A release 1 file with three messages, one of them removed. */
  private static final String RELEASE_1_FILE =
      "S0RNT1VUMQoAAAAneXXVCgEAAAAAAAAAAQAAAAAAAAACAAFhAAAACeOBk+OBoOOBvgAEdGV4dAAAACLxqcEuAQAA"
          + "AAAAAAABAAAAAAAAAAMAAWEAAAAEZ29uZQAEdGV4dAAAABGCSj7rAgAAAAAAAAABAAAAAAAAAAMAAAAgK+nI"
          + "tAEAAAAAAAAAAQAAAAAAAAAEAAFiAAAAAnt9AARwb2xs";

  @TempDir Path folder;

  private Path file = Path.of("");

  @BeforeEach
  void nameFile() {
    file = folder.resolve("new folder").resolve("outbox");
  }

  @Test
  void shouldPersistMessagesInOrder() {
    List<Pending> messages = List.of(message("こだま 🌲\n"), message(""), message("x"));
    try (FileOutbox outbox = FileOutbox.open(file)) {
      assertThat(outbox.load()).isEmpty();
      messages.forEach(outbox::add);
    }

    assertThat(load()).isEqualTo(messages);
  }

  @Test
  void shouldPersistMessageOptions() {
    List<NewPost> posts =
        List.of(
            NewPost.to("room", "こだま").quoting(12).inThread(3).alsoInRoom().quietly(),
            NewPost.to("room", "When?")
                .withPoll(new NewPoll(List.of("a,b + 100%", "🌸".repeat(100)), false, true))
                .requestingConfirmation(),
            NewPost.to("room", "").forwarding("other", 7),
            NewPost.to("room", "{}").withType("poll"),
            NewPost.to("room", "Task")
                .withRequest(NewRequest.task("1", "2").needingAll().due(LocalDate.of(2027, 1, 31))),
            NewPost.to("room", "Approval").withRequest(NewRequest.approval("1").due(Instant.EPOCH)),
            NewPost.to("room", "Note").asNote());
    try (FileOutbox outbox = FileOutbox.open(file)) {
      posts.forEach(outbox::addPost);
    }

    try (FileOutbox outbox = FileOutbox.open(file)) {
      assertThat(outbox.loadPosts()).isEqualTo(posts);
      assertThat(outbox.load())
          .extracting(Pending::content)
          .containsExactly("こだま", "When?", "", "{}", "Task", "Approval", "Note");
    }
  }

  @Test
  void shouldOpenRelease1File() throws IOException {
    Files.createDirectories(folder.resolve("new folder"));
    Files.write(file, Base64.getDecoder().decode(RELEASE_1_FILE));

    assertThat(load())
        .containsExactly(
            new Pending(new UUID(1, 2), "a", "こだま", "text"),
            new Pending(new UUID(1, 4), "b", "{}", "poll"));
  }

  @Test
  void shouldNotLoadRemovedMessages() {
    List<Pending> messages = List.of(message("1"), message("2"), message("3"));
    try (FileOutbox outbox = FileOutbox.open(file)) {
      messages.forEach(outbox::add);
      outbox.remove(messages.get(1).clientId());
      outbox.remove(messages.get(1).clientId());
      outbox.remove(UUID.randomUUID());
    }

    assertThat(load()).containsExactly(messages.get(0), messages.get(2));
  }

  @Test
  void shouldTruncateTornWriteAtAnyOffset() throws IOException {
    Pending kept = message("kept");
    Pending torn = message("torn");
    long before;
    try (FileOutbox outbox = FileOutbox.open(file)) {
      outbox.add(kept);
      before = Files.size(file);
      outbox.add(torn);
    }
    byte[] whole = Files.readAllBytes(file);
    for (int length = (int) before; length < whole.length; length++) {
      Files.write(file, Arrays.copyOf(whole, length));
      Pending next = message("next");
      try (FileOutbox outbox = FileOutbox.open(file)) {
        assertThat(outbox.load()).containsExactly(kept);
        outbox.add(next);
      }
      assertThat(load()).containsExactly(kept, next);
    }
  }

  @Test
  void shouldTruncateTrailingGarbage() throws IOException {
    Pending kept = message("kept");
    byte[] garbage = new byte[500];
    for (int seed = 0; seed < 20; seed++) {
      Files.deleteIfExists(file);
      try (FileOutbox outbox = FileOutbox.open(file)) {
        outbox.add(kept);
      }
      new Random(seed).nextBytes(garbage);
      Files.write(file, seed == 0 ? new byte[500] : garbage, StandardOpenOption.APPEND);

      assertThat(load()).containsExactly(kept);
    }
  }

  @Test
  void shouldDiscardRecordWithBadChecksum() throws IOException {
    Pending kept = message("kept");
    try (FileOutbox outbox = FileOutbox.open(file)) {
      outbox.add(kept);
      outbox.add(message("spoiled"));
    }
    try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
      bytes.seek(bytes.length() - 7);
      bytes.write('X');
    }

    assertThat(load()).containsExactly(kept);
  }

  @Test
  void shouldRecoverFromTruncatedHeader() throws IOException {
    Files.createDirectories(folder.resolve("new folder"));
    Files.write(file, new byte[] {'K', 'D', 'M'});
    Pending first = message("first");
    try (FileOutbox outbox = FileOutbox.open(file)) {
      outbox.add(first);
    }

    assertThat(load()).containsExactly(first);
  }

  @Test
  void shouldRejectFileWithDifferentFormat() throws IOException {
    try (FileCursors cursors = FileCursors.open(file)) {
      cursors.put("a", 1);
    }
    assertThatThrownBy(() -> FileOutbox.open(file)).isInstanceOf(IllegalStateException.class);

    Files.writeString(file, "a letter to the bank");
    assertThatThrownBy(() -> FileOutbox.open(file)).isInstanceOf(IllegalStateException.class);
    assertThat(file).hasContent("a letter to the bank");
  }

  @Test
  void shouldRejectSecondOpen() {
    try (FileOutbox outbox = FileOutbox.open(file)) {
      outbox.add(message("1"));
      assertThatThrownBy(() -> FileOutbox.open(file)).hasMessageContaining("in use");
    }
    assertThat(load()).hasSize(1);
  }

  @Test
  void shouldCompactFile() throws IOException {
    List<Pending> left = new ArrayList<>();
    try (FileOutbox outbox = FileOutbox.open(file)) {
      for (int i = 0; i < 400; i++) {
        Pending message = message("x".repeat(1_000));
        outbox.add(message);
        if (i % 100 == 0) {
          left.add(message);
        } else {
          outbox.remove(message.clientId());
        }
      }
      assertThat(Files.size(file)).isLessThan(70_000);
    }

    assertThat(load()).isEqualTo(left);
  }

  @Test
  void shouldRemainUsableAfterCallerIsInterrupted() {
    try (FileOutbox outbox = FileOutbox.open(file)) {
      Thread.currentThread().interrupt();
      outbox.add(message("1"));
      assertThat(Thread.interrupted()).isTrue();
      outbox.add(message("2"));
    }

    assertThat(load()).hasSize(2);
  }

  @Test
  void shouldKeepAllAddedMessagesWhenProcessIsKilled() throws IOException {
    Process writer =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                "-XX:TieredStopAtLevel=1",
                OutboxWriter.class.getName(),
                file.toString())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    List<String> added = new ArrayList<>();
    try (BufferedReader out =
        new BufferedReader(
            new InputStreamReader(writer.getInputStream(), StandardCharsets.US_ASCII))) {
      for (String line = out.readLine(); line != null; line = out.readLine()) {
        added.add(line);
        if (added.size() == 100) {
          writer.toHandle().destroyForcibly(); // its output remains readable
        }
      }
    }
    if (!added.isEmpty() && added.getLast().length() < 36) {
      added.removeLast(); // truncated by the kill
    }

    assertThat(added).hasSizeGreaterThanOrEqualTo(100);
    assertThat(load())
        .extracting(message -> message.clientId().toString())
        .startsWith(added.toArray(String[]::new));
  }

  private List<Pending> load() {
    try (FileOutbox outbox = FileOutbox.open(file)) {
      return outbox.load();
    }
  }

  private static Pending message(String content) {
    return new Pending(UUID.randomUUID(), "room", content, "text");
  }
}
