package io.kodama.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.Server;
import io.kodama.app.TestServers;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.PostRange;
import io.kodama.client.http.Session;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Tests a single-file backup taken during active use and restored elsewhere. */
@Tag("system")
class BackupCommandIT {

  private static final String PASSWORD = "staple in the rain";

  @TempDir private Path folder;

  private record Result(int status, String out, String err) {}

  private static Result kodama(Path data, String... words) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine line = Main.commandLine();
    line.setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
    String[] all =
        IntStream.rangeClosed(0, words.length)
            .mapToObj(i -> i < words.length ? words[i] : "--data=" + data)
            .toArray(String[]::new);
    return new Result(line.execute(all), out.toString(), err.toString());
  }

  private static void send(Server server, Session session, String room, String text)
      throws IOException, InterruptedException {
    String body = "{\"client_id\":\"%s\",\"content\":\"%s\"}".formatted(UUID.randomUUID(), text);
    try (HttpClient http = HttpClient.newHttpClient()) {
      var response =
          http.send(
              HttpRequest.newBuilder(
                      URI.create(server.url() + "/api/v1/rooms/" + room + "/messages"))
                  .header("Authorization", "Bearer " + session.accessToken())
                  .header("Content-Type", "application/json")
                  .POST(BodyPublishers.ofString(body))
                  .build(),
              BodyHandlers.ofString());
      assertThat(response.statusCode()).as(response.body()).isEqualTo(202);
    }
  }

  @Test
  void shouldRestoreAllMessagesSentBeforeBackup() throws Exception {
    Path data = Files.createDirectory(folder.resolve("data"));
    Path file = folder.resolve("kodama.tar.gz");
    Session ann;
    String room;
    AtomicInteger sent = new AtomicInteger();
    int before;
    try (Server server = TestServers.start(data)) {
      KodamaApi open = TestServers.api(server);
      ann = open.register("ann", PASSWORD, null);
      room = open.as(ann.accessToken()).createGroup("Notes", List.of()).roomId();
      for (int i = 0; i < 50; i++) {
        send(server, ann, room, "m" + sent.getAndIncrement());
      }
      Thread writer =
          Thread.ofVirtual()
              .start(
                  () -> {
                    while (!Thread.interrupted()) {
                      try {
                        send(server, ann, room, "m" + sent.get());
                        sent.incrementAndGet();
                      } catch (IOException | InterruptedException e) {
                        return;
                      }
                    }
                  });
      before = sent.get();

      Result backup = kodama(data, "backup", file.toString());

      assertThat(backup.status()).as(backup.err()).isZero();
      assertThat(kodama(data, "backup", folder.resolve("none/x").toString()).err())
          .contains("the directory does not exist");
      assertThat(kodama(data, "backup", file.resolve("x").toString()).err())
          .contains(file + " is a file");
      writer.interrupt();
      writer.join();
    }
    assertThat(sent.get()).isGreaterThan(before);
    assertThat(folder).isDirectoryNotContaining(path -> path.toString().contains("unfinished"));

    Path elsewhere = folder.resolve("elsewhere");
    Result restored = kodama(elsewhere, "restore", file.toString());

    assertThat(restored.status()).as(restored.err()).isZero();
    assertThat(kodama(elsewhere, "restore", file.toString()).err()).contains("already");
    try (Server server = TestServers.start(elsewhere)) {
      List<String> texts =
          TestServers.api(server)
              .as(ann.accessToken())
              .posts()
              .read(room, PostRange.newest().limit(200))
              .posts()
              .stream()
              .map(post -> post.message().content())
              .toList();
      assertThat(texts)
          .hasSizeGreaterThanOrEqualTo(before)
          .isEqualTo(IntStream.range(0, texts.size()).mapToObj(i -> "m" + i).toList());
    }
  }

  @Test
  void shouldReportMissingDataAndInvalidBackup() throws IOException {
    Path broken = Files.writeString(folder.resolve("broken"), "no backup");
    assertThat(kodama(folder.resolve("none"), "backup", "x").err()).contains("No Kodama data");
    assertThat(kodama(folder.resolve("new"), "restore", broken.toString()).err())
        .contains("Failed to restore");
    assertThat(folder.resolve("new").resolve("postgres")).doesNotExist();
  }
}
