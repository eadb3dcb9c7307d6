package io.kodama.feature.slack.views;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kodama.app.api.ApiFixture;
import io.kodama.feature.slack.SlackBot;
import io.kodama.feature.slack.api.SlackArguments;
import io.kodama.platform.runtime.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** A bot on HTTP that records its interactions. JSON literals use single quotes. */
public final class ViewBot implements AutoCloseable {
  public final SlackBot slack;
  final List<JsonNode> payloads = new CopyOnWriteArrayList<>();

  /** Runs while the server waits. Null makes the bot fail. */
  volatile Supplier<String> ack = () -> "";

  private final ApiFixture api;
  private final HttpServer server;

  public ViewBot(ApiFixture api) {
    this.api = api;
    slack = SlackBot.create(api, "read", "write");
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::receive);
    server.start();
    change(
        Map.of(
            "protocol",
            "slack",
            "url",
            "http://127.0.0.1:" + server.getAddress().getPort(),
            "commands",
            List.of(Map.of("name", "form"))));
  }

  static String json(String text) {
    return text.replace('\'', '"');
  }

  public void change(Map<String, ?> fields) {
    assertThat(api.admin().patch("/admin/bots/" + slack.user().id(), fields).status())
        .isEqualTo(200);
  }

  /** Returns a field of the last payload. */
  public String last(String pointer) {
    return payloads.getLast().requiredAt(pointer).asText();
  }

  private void receive(HttpExchange call) throws IOException {
    try (call) {
      JsonNode form = SlackArguments.parse(Map.of(), null, call.getRequestBody().readAllBytes());
      String body = "";
      if (form.has("command")) {
        payloads.add(form);
      } else if (form.has("payload")) {
        payloads.add(Json.JSON.readTree(form.get("payload").asText()));
        body = ack.get();
      }
      call.sendResponseHeaders(body == null ? 500 : 200, 0);
      call.getResponseBody().write(json(String.valueOf(body)).getBytes(StandardCharsets.UTF_8));
    }
  }

  @Override
  public void close() {
    api.admin().delete("/admin/bots/" + slack.user().id());
    server.stop(0);
  }
}
