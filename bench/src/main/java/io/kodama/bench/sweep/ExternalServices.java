package io.kodama.bench.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stands in for a bot, a webhook receiver and a language model. It responds at once, so that only
 * the server's work is timed. It is also the address of the mail servers, whose connections fail:
 * email is queued, but not sent or fetched.
 */
final class ExternalServices implements AutoCloseable {

  private interface Responder {
    String respond(String request) throws IOException;
  }

  private static final Pattern TRIGGER = Pattern.compile("trigger_id\\W+([^&\"]+)");

  private final HttpServer http =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private volatile String trigger = "";

  ExternalServices() throws IOException {
    serve("/bot", this::acknowledge);
    serve("/v1/chat/completions", ExternalServices::complete);
    serve("/v1/audio/transcriptions", _ -> "{\"text\": \"Good morning\"}");
    http.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    http.start();
  }

  private void serve(String path, Responder responder) {
    http.createContext(path, exchange -> respond(exchange, responder));
  }

  private static void respond(HttpExchange exchange, Responder responder) throws IOException {
    try (exchange) {
      String request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      byte[] response = responder.respond(request).getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, response.length == 0 ? -1 : response.length);
      exchange.getResponseBody().write(response);
    }
  }

  private String acknowledge(String request) {
    if (!request.startsWith("{")) {
      Matcher found = TRIGGER.matcher(URLDecoder.decode(request, StandardCharsets.UTF_8));
      if (found.find()) {
        trigger = found.group(1);
      }
    }
    return "";
  }

  private static String complete(String request) throws IOException {
    JsonNode schema = Driver.JSON.readTree(request).at("/response_format/json_schema/schema");
    ObjectNode response = Driver.JSON.createObjectNode();
    ObjectNode choice = response.putArray("choices").addObject().put("finish_reason", "stop");
    choice.putObject("message").put("content", instanceOf(schema).toString());
    return response.toString();
  }

  /** Returns the simplest value that a JSON schema allows. */
  private static JsonNode instanceOf(JsonNode schema) {
    if (schema.has("enum")) {
      return schema.at("/enum/0");
    }
    return switch (schema.path("type").asText()) {
      case "object" -> {
        ObjectNode object = Driver.JSON.createObjectNode();
        schema.path("properties").forEachEntry((name, each) -> object.set(name, instanceOf(each)));
        yield object;
      }
      case "array" -> Driver.JSON.createArrayNode().add(instanceOf(schema.path("items")));
      default -> TextNode.valueOf("Guten Morgen");
    };
  }

  String url() {
    return "http://127.0.0.1:" + http.getAddress().getPort();
  }

  /** Returns the {@code trigger_id} of the last command, shortcut or action sent to the bot. */
  String trigger() {
    return trigger;
  }

  /** Returns the settings that connect a server to these services. */
  Map<String, String> settings() {
    String port = String.valueOf(http.getAddress().getPort());
    return Map.ofEntries(
        Map.entry("outbound.allowed-networks", "127.0.0.1"),
        Map.entry("model.url", url() + "/v1"),
        Map.entry("model.name", "sweep"),
        Map.entry("model.speech-name", "sweep"),
        Map.entry("http.public-url", url()),
        Map.entry("mail.host", "127.0.0.1"),
        Map.entry("mail.port", port),
        Map.entry("mail.from", "chat@example.com"),
        Map.entry("mailbox.host", "127.0.0.1"),
        Map.entry("mailbox.port", port),
        Map.entry("mailbox.password", "sweep"),
        Map.entry("mailbox.address", "chat@example.com"));
  }

  @Override
  public void close() {
    http.stop(0);
  }
}
