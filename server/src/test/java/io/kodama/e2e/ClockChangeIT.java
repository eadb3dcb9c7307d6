package io.kodama.e2e;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.TestAdmin;
import io.kodama.client.http.KodamaApi;
import io.kodama.core.rest.Api;
import io.kodama.local.ClusterComponent;
import io.kodama.local.KodamaProcess;
import io.kodama.local.ServerProgram;
import io.kodama.platform.runtime.Json;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes the clock of a running server and its PostgreSQL with libfaketime. The database's clock
 * decides when a series is due, and the server's gives the message its timestamp.
 */
@Tag("long")
@Requires(Program.FAKETIME)
class ClockChangeIT {

  private final URI url = URI.create("http://127.0.0.1:" + ClusterComponent.freePort());
  private final TestAdmin admin = TestAdmin.at(url, Deployment.API_KEY);
  private final HttpClient http = HttpClient.newHttpClient();
  private final Instant first =
      Instant.now().plus(Duration.ofHours(12)).truncatedTo(ChronoUnit.MINUTES);

  @TempDir private Path folder;
  private Process server;
  private String user;
  private String room;
  private int jumps;

  @Test
  void shouldSendEachOccurrenceOnce() throws Exception {
    // PostgreSQL may run as another user.
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    setClock(Instant.now());
    start();
    user = admin.createUsers(List.of("ann")).getFirst();
    room = admin.createGroup("team", List.of(user));
    schedule(
        "Stand-up",
        "repeat",
        Map.of(
            "kind",
            "weekly",
            "days",
            List.of(1, 2, 3, 4, 5, 6, 7),
            "time",
            first.toString().substring(11, 16),
            "time_zone",
            "UTC"));

    pass(0, List.of(0));
    setClockBefore(0);
    pass(0, List.of(0));
    // Of the days that a jump skips, only the last is sent.
    pass(3, List.of(0, 3));
    setClockBefore(2);
    pass(3, List.of(0, 3));
    pass(4, List.of(0, 3, 4));

    // After a restart, the series follows the earlier clock, and day 4 is due for a second time.
    stop();
    setClockBefore(2);
    start();
    await().until(() -> nextTimes().equals(List.of(day(2))));
    pass(4, List.of(0, 3, 4));
    pass(5, List.of(0, 3, 4, 5));
  }

  private Instant day(int number) {
    return first.plus(Duration.ofDays(number));
  }

  private void setClockBefore(int day) throws IOException {
    setClock(day(day).minus(Duration.ofHours(1)));
  }

  /** Jumps to shortly after a day's occurrence. A marker proves that the sender has run since. */
  private void pass(int day, List<Integer> expectedDays) throws Exception {
    // No time repeats, because a restarted server could then generate an ID for a second time.
    Instant time = day(day).plus(Duration.ofMinutes(10L * ++jumps));
    schedule("marker", "send_at", time.toString());
    setClock(time);
    // A write wakes the idle sender, which would otherwise notice the jump at its next poll.
    JsonNode unused = schedule("unused", "send_at", day(30).toString());
    call(request("/scheduled/" + unused.path("scheduled_id").asText()).DELETE());
    await()
        .untilAsserted(
            () -> {
              assertThat(nextTimes()).containsExactly(day(day + 1));
              assertThat(sentDays()).isEqualTo(expectedDays);
            });
  }

  private List<Instant> nextTimes() throws Exception {
    return call(request("/scheduled")).findValuesAsText("send_at").stream()
        .map(Instant::parse)
        .toList();
  }

  private List<Integer> sentDays() {
    return KodamaApi.at(url)
        .as(admin.issueToken(user))
        .messages(room, 0L, null, 200)
        .messages()
        .stream()
        .filter(message -> message.content().equals("Stand-up"))
        .map(message -> (int) Duration.between(first, message.timestamp()).toDays())
        .toList();
  }

  private JsonNode schedule(String content, String field, Object when) throws Exception {
    var body =
        Map.of(
            "room_id",
            room,
            "client_id",
            UUID.randomUUID().toString(),
            "content",
            content,
            field,
            when);
    return call(
        request("/scheduled")
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(Json.JSON.writeValueAsString(body))));
  }

  /** Each request has a new token, because a jump lets the old ones expire. */
  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(url.resolve(Api.BASE + path))
        .header("Authorization", "Bearer " + admin.issueToken(user));
  }

  private JsonNode call(HttpRequest.Builder request) throws Exception {
    var response = http.send(request.build(), BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
    return Json.JSON.readTree(response.body());
  }

  private void setClock(Instant time) throws IOException {
    long offset = Duration.between(Instant.now(), time).toSeconds();
    Path next = Files.writeString(folder.resolve("offset.new"), "%+d".formatted(offset));
    Files.move(next, folder.resolve("offset"), ATOMIC_MOVE);
  }

  private void start() throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
                KodamaProcess.javaCommand(ServerProgram.underTest(), "run", List.of("-Xmx512m")))
            .redirectErrorStream(true)
            .redirectOutput(
                ProcessBuilder.Redirect.appendTo(Path.of("target/clock-change.log").toFile()));
    builder
        .command()
        .addAll(
            List.of(
                "run",
                "--http.host=127.0.0.1",
                "--http.port=" + url.getPort(),
                "--data.dir=" + folder.resolve("data")));
    Map<String, String> variables = builder.environment();
    Deployment.SETTINGS.forEach(
        (key, value) -> variables.put(KodamaProcess.toVariableName(key), value));
    // The dynamic linker expands $LIB to the directory of the architecture.
    variables.put("LD_PRELOAD", "/usr/$LIB/faketime/libfaketimeMT.so.1");
    variables.put("FAKETIME_TIMESTAMP_FILE", folder.resolve("offset").toString());
    variables.put("FAKETIME_NO_CACHE", "1");
    variables.put("FAKETIME_DISABLE_SHM", "1");
    variables.put("NO_FAKE_STAT", "1");
    // Like a real change of the clock, this one leaves timeouts alone.
    variables.put("FAKETIME_DONT_FAKE_MONOTONIC", "1");
    variables.put("FAKETIME_FORCE_MONOTONIC_FIX", "0");
    server = builder.start();
    await().ignoreExceptions().until(() -> KodamaApi.at(url).ready());
  }

  @AfterEach
  void stop() throws InterruptedException {
    if (server != null) {
      server.destroy();
      server.waitFor();
    }
  }
}
