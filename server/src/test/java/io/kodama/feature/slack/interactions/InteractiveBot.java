package io.kodama.feature.slack.interactions;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.slack.api.util.json.GsonFactory;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.feature.slack.SlackBot;
import io.kodama.feature.slack.events.TestSocketBot;
import io.kodama.platform.runtime.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** A Slack bot on Socket Mode that records its interactions. JSON literals use single quotes. */
final class InteractiveBot implements AutoCloseable {

  final ApiUser user;
  final SlackBot slack;

  private final ApiFixture api;
  private final TestSocketBot socket;

  InteractiveBot(ApiFixture api) {
    this.api = api;
    this.user = api.createBot("read", "write");
    this.slack = new SlackBot(user);
    this.socket = TestSocketBot.connect(user);
  }

  static JsonNode json(String text) {
    try {
      return Json.JSON.readTree(text.replace('\'', '"'));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void change(String fields) {
    TestResponse response = api.admin().patch("/admin/bots/" + user.id(), json(fields));
    assertThat(response.status()).as(response.body()).isEqualTo(200);
  }

  int interactions() {
    return socket.frames("interactive").size();
  }

  JsonNode last() {
    return socket.frames("interactive").getLast().get("payload");
  }

  /** Parses the last interaction with Slack's Java SDK. */
  <T> T last(Class<T> type) {
    return GsonFactory.createSnakeCase().fromJson(last().toString(), type);
  }

  JsonNode lastCommand() {
    return socket.frames("slash_commands").getLast().get("payload");
  }

  /** Posts to the {@code response_url} of the last interaction, and returns the status. */
  int respond(String message) {
    URI url = api.client.base().resolve(URI.create(last().get("response_url").asText()).getPath());
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      HttpRequest request =
          HttpRequest.newBuilder(url)
              .POST(HttpRequest.BodyPublishers.ofString(json(message).toString()))
              .build();
      return http.sendAsync(request, HttpResponse.BodyHandlers.discarding()).join().statusCode();
    }
  }

  @Override
  public void close() {
    socket.close();
    api.admin().delete("/admin/bots/" + user.id());
  }
}
