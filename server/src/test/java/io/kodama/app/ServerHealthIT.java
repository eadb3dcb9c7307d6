package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.raw.RawConnection;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.jobs.TestJobs;
import io.kodama.platform.runtime.DiskSpace;
import io.kodama.platform.runtime.Json;
import io.kodama.platform.runtime.StartupException;
import jakarta.mail.internet.MimeMessage;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows a full disk and an SMTP outage through a whole server. */
@Tag("system")
class ServerHealthIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final List<String> JOBS =
      List.of("disk-monitor", "health-checks", "health-notifications");
  private static final long DISK_BYTES = 1_000_000_000;
  private static final String FULL = "ディスクに空きがないため、メッセージを送信できません";

  @TempDir private Path folder;

  @AutoClose("stop")
  private final GreenMail smtp = startSmtp();

  @AutoClose private final HttpClient http = HttpClient.newHttpClient();
  @AutoClose private Server server;
  private final AtomicLong minutesAhead = new AtomicLong();
  private volatile long freeBytes = DISK_BYTES / 20;
  private String token;

  private static GreenMail startSmtp() {
    ServerSetup setup = new ServerSetup(0, "127.0.0.1", "smtp");
    setup.setServerStartupTimeout(TIMEOUT.toMillis());
    GreenMail started = new GreenMail(setup);
    started.start();
    return started;
  }

  @Test
  void shouldNotifyAdministratorOnceAtTheBeginningAndOnceAtTheEnd() throws Exception {
    TestServers.initDataDirectory(folder);
    start();
    runMinutes(2); // a problem of an empty server must not create its first account
    freeBytes = DISK_BYTES;
    runMinutes(1);
    token = TestServers.api(server).register("aiko", "nobody guesses this", null).accessToken();
    request(
        "PATCH", "/api/v1/admin/users/" + api().me().userId(), "{\"email\":\"aiko@chat.example\"}");
    request("PATCH", "/api/v1/users/me/notifications/email", "{\"language\":\"ja\"}");
    String channel = api().createChannel("garden").roomId();
    assertThat(request("GET", "/api/v1/admin/health", "")).isEqualTo("{\"problems\":[]}");

    freeBytes = 0;
    runMinutes(2);
    assertSendsNameTheFullDisk(channel);
    assertThat(request("GET", "/api/v1/admin/health?language=ja", ""))
        .contains("disk_full", "critical", FULL);
    assertThat(request("GET", "/metrics", ""))
        .contains(
            "kodama_health_status{check=\"disk\"} 2.0",
            "kodama_health_status{check=\"email\"} 0.0");

    server.close();
    start();
    runMinutes(2);
    freeBytes = DISK_BYTES;
    runMinutes(7);
    api().send(channel, UUID.randomUUID(), "works again");
    assertThat(smtp.getReceivedMessages())
        .extracting(MimeMessage::getSubject)
        .containsExactly("要対応: " + FULL, "解消済み: " + FULL);

    smtp.stop();
    runMinutes(11);
    String direct =
        api().createDirect(api().findUsers("kodama-health", 1).getFirst().userId()).roomId();
    assertThat(
            Json.JSON
                .readTree(request("GET", "/api/v1/rooms/" + direct + "/messages", ""))
                .findValuesAsText("content"))
        .map(content -> content.lines().findFirst().orElseThrow())
        .containsExactlyInAnyOrder(
            "**要対応: " + FULL + "**", "**解消済み: " + FULL + "**", "**要対応: メールを送信できません**");
  }

  private void assertSendsNameTheFullDisk(String room) throws Exception {
    assertThatThrownBy(() -> api().send(room, UUID.randomUUID(), "hello"))
        .hasMessageContaining("disk is full")
        .hasFieldOrPropertyWithValue("reason", "disk_full");
    try (RawConnection connection = RawConnection.open(URI.create(server.url()))) {
      connection.hello(token, "phone");
      connection.send(new ClientFrame.Send(UUID.randomUUID().toString(), room, "hello", "text"));
      assertThat(connection.await(ServerFrame.Refusal.class, TIMEOUT))
          .asString()
          .contains("disk is full")
          .containsIgnoringCase("busy");
    }
  }

  private void start() throws StartupException {
    Map<String, String> settings =
        Map.of(
            "health.notify",
            "true",
            "auth.access-ttl",
            "1h",
            "http.public-url",
            "https://chat.example",
            "mail.host",
            "127.0.0.1",
            "mail.port",
            String.valueOf(smtp.getSmtp().getPort()),
            "mail.security",
            "none",
            "mail.from",
            "chat@chat.example");
    server =
        Server.start(
            TestServers.config(folder, settings),
            () -> Instant.now().plusSeconds(60 * minutesAhead.get()),
            _ -> new DiskSpace(freeBytes, DISK_BYTES));
    // Another job would look stuck if the clock advanced during its run.
    server.jobs().all().stream()
        .filter(job -> !JOBS.contains(job.status().job().name()))
        .forEach(ScheduledJob::close);
  }

  private void runMinutes(int minutes) {
    for (int i = 0; i < minutes; i++) {
      minutesAhead.incrementAndGet();
      for (String job : JOBS) {
        TestJobs.run(server.jobs().find(job).orElseThrow());
      }
    }
  }

  private KodamaApi api() {
    return TestServers.api(server).as(token);
  }

  private String request(String method, String path, String body) throws Exception {
    HttpResponse<String> response =
        http.send(
            HttpRequest.newBuilder(URI.create(server.url() + path))
                .headers("Authorization", "Bearer " + token, "Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isIn(200, 204);
    return response.body();
  }
}
