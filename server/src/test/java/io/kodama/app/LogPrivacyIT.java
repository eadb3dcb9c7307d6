package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.ProblemException;
import io.kodama.client.http.Session;
import io.kodama.client.raw.RawConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * Checks that the log of a real conversation contains no message content or secrets, even at trace
 * level.
 */
@Tag("system")
class LogPrivacyIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String MESSAGE_TEXT = "Meet me at the old cedar";
  private static final String PASSWORD = "nobody guesses this";
  private static final String API_KEY = "kdm_very-secret-key";

  @TempDir private Path folder;

  /** Collects every log event as formatted text. */
  private static final class CollectingAppender extends AppenderBase<ILoggingEvent> {

    private final Queue<String> all = new ConcurrentLinkedQueue<>();

    @Override
    protected void append(ILoggingEvent event) {
      String failure =
          event.getThrowableProxy() == null
              ? ""
              : ThrowableProxyUtil.asString(event.getThrowableProxy());
      all.add(event.getFormattedMessage() + event.getKeyValuePairs() + failure);
    }
  }

  @Test
  void shouldNotLogMessageContentOrSecrets() throws Exception {
    CollectingAppender lines = new CollectingAppender();
    Logger ours = (Logger) LoggerFactory.getLogger("io.kodama");
    Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    Level before = ours.getLevel();
    ours.setLevel(Level.TRACE);
    lines.start();
    root.addAppender(lines);
    ours.addAppender(lines);
    ours.setAdditive(false); // Keeps the test's own output readable.
    List<String> secrets;
    try {
      secrets = exerciseServer();
    } finally {
      root.detachAppender(lines);
      ours.detachAppender(lines);
      ours.setAdditive(true);
      ours.setLevel(before);
    }

    assertThat(lines.all).isNotEmpty();
    for (String secret : secrets) {
      assertThat(lines.all).noneMatch(line -> line.contains(secret));
    }
  }

  /** Sends valid and invalid requests, and returns the values that must not appear in the log. */
  private List<String> exerciseServer() throws Exception {
    Map<String, String> settings = Map.of("api-key", API_KEY, "auth.access-ttl", "1h");
    TestServers.initDataDirectory(folder);
    try (Server server = Server.start(TestServers.config(folder, settings))) {
      KodamaApi open = TestServers.api(server);
      Session first = open.register("aiko", PASSWORD, null);
      assertThatThrownBy(() -> open.login("aiko", PASSWORD + "!"))
          .isInstanceOf(ProblemException.class);
      KodamaApi aiko = open.as(first.accessToken());
      String room = aiko.createChannel("garden").roomId();
      aiko.send(room, UUID.randomUUID(), MESSAGE_TEXT);
      open.as(API_KEY).stats();
      try (RawConnection connection = RawConnection.open(URI.create(server.url()))) {
        connection.hello(first.accessToken(), "phone");
        connection.send(
            new ClientFrame.Send(UUID.randomUUID().toString(), room, MESSAGE_TEXT, "text"));
        connection.await(ServerFrame.Ack.class, TIMEOUT);
        connection.send(
            new ClientFrame.Send(UUID.randomUUID().toString(), "7", MESSAGE_TEXT, "text"));
        connection.await(ServerFrame.Refusal.class, TIMEOUT);
        connection.sendText("{\"type\":\"send\",\"content\":\"" + MESSAGE_TEXT);
        connection.await(ServerFrame.Refusal.class, TIMEOUT);
      }
      assertRejected(
          server, "/api/v1/rooms/" + room + "/messages", first.accessToken(), MESSAGE_TEXT + "\"{");
      assertRejected(
          server, "/api/v1/auth/login", first.accessToken(), "{\"password\":" + PASSWORD);
      assertRejected(server, "/api/v1/users/me", "x" + first.accessToken(), MESSAGE_TEXT);
      Session second = open.refresh(open.refresh(first.refreshToken()).refreshToken());
      assertThatThrownBy(() -> open.refresh(first.refreshToken()))
          .isInstanceOf(ProblemException.class);
      // Reusing the refresh token writes a log line.
      await().until(() -> !isSignedIn(open.as(second.accessToken())));
      return List.of(
          MESSAGE_TEXT,
          PASSWORD,
          API_KEY,
          first.accessToken(),
          first.refreshToken(),
          second.accessToken(),
          second.refreshToken());
    }
  }

  private static boolean isSignedIn(KodamaApi api) {
    try {
      return api.me() != null;
    } catch (ProblemException e) {
      return false;
    }
  }

  private static void assertRejected(Server server, String path, String token, String body)
      throws Exception {
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(server.url() + path))
              .header("Authorization", "Bearer " + token)
              .POST(BodyPublishers.ofString(body))
              .build();
      assertThat(http.send(request, BodyHandlers.ofString()).statusCode()).isBetween(400, 499);
    }
  }
}
