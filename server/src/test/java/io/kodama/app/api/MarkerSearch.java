package io.kodama.app.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.app.api.OpenApiValidator.Operation;
import io.kodama.core.rest.Api;
import io.kodama.docs.ApiSpecification;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.SlackTimestamps;
import io.kodama.model.Message;
import io.kodama.platform.runtime.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;

/**
 * Calls every REST operation, Slack method or MCP tool for a {@link MarkedRoom}, and collects the
 * markers in the responses.
 */
final class MarkerSearch {

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).executor(Runnable::run).build();
  private static final Pattern SLACK_METHOD =
      Pattern.compile("(?:SlackMethod\\.\\w+|method)\\(\\s*\"([\\w.]+)\"");

  /** Calls that destroy content or access come last. */
  private static final List<String> ORDER =
      List.of(
          "GET .*",
          "PATCH .*",
          "(?!DELETE|.*(leave|delete|archive|/auth/|/bans/)).*",
          "DELETE .*/rooms/.*/.*",
          "(?!.*/auth/).*",
          ".*");

  private final ApiFixture api;
  private final MarkedRoom room;

  /** The first call that returned each kind of marker. */
  final Map<String, String> found = new TreeMap<>();

  MarkerSearch(ApiFixture api, MarkedRoom room) {
    this.api = api;
    this.room = room;
  }

  /** Sends each body empty, with a stale revision and a used client ID, and as in its example. */
  MarkerSearch rest(Map<String, String> headers, Predicate<Operation> filter) throws IOException {
    List<Operation> operations =
        api.description().operations().stream()
            .filter(
                operation ->
                    !api.description().securitySchemes(operation).isEmpty()
                        || operation.path().contains("{file_id}"))
            .filter(
                operation ->
                    operation.path().startsWith(Api.BASE) && !operation.path().endsWith("/mcp"))
            .filter(filter)
            .sorted(Comparator.comparingInt(operation -> rank(operation.name())))
            .toList();
    for (Operation operation : operations) {
      for (String path :
          room.messages.stream().map(message -> path(operation, message)).distinct().toList()) {
        for (String body : bodies(operation)) {
          call(operation.method(), path, body, headers);
        }
      }
    }
    return this;
  }

  MarkerSearch rest(Map<String, String> headers) throws IOException {
    return rest(headers, _ -> true);
  }

  private String path(Operation operation, Message message) {
    return operation
            .path()
            .replace("{room_id}", room.id.toString())
            .replace("{user_id}", room.owner.id())
            .replace("{seq}", Long.toString(message.seq()))
            .replace("{message_id}", message.messageId().toString())
            .replace("{file_id}", room.fileId)
            .replace("{scheduled_id}", room.scheduledId)
            .replaceAll("\\{\\w+}", "1")
        + "?after_rev=0&q="
        + MarkedRoom.MARKER
        + "text"
        + "&ranges=%1$s.0.0&messages=%1$s.%2$d".formatted(room.id, message.seq())
        + includeAll(operation);
  }

  /** The example of an {@code include} parameter lists every part. */
  private static String includeAll(Operation operation) {
    return ApiSpecification.strict("openapi.yaml")
        .at(operation.pointer() + "/parameters")
        .valueStream()
        .filter(parameter -> parameter.path("name").asText().equals("include"))
        .map(parameter -> "&include=" + parameter.required("example").asText())
        .collect(Collectors.joining());
  }

  private List<String> bodies(Operation operation) {
    String example = api.description().exampleBody(operation);
    if (example == null) {
      return List.of("");
    }
    String existing =
        """
    {"content": "x", "rev": 0, "room_id": "%s", "client_id": "%s", "file_ids": ["%s"],
     "room_type": "direct", "member_ids": ["%s"]}"""
            .formatted(room.id, room.scheduledClientId, room.fileId, room.bot.id());
    return operation.path().contains("/admin/")
        ? List.of("{}")
        : List.of(
            existing,
            "{}",
            example
                .replace("18236051738700", room.id.toString())
                .replaceAll(",\"rev\":0", "")
                .replaceAll("(?<=\"url\":\")[^\"]+", "http://127.0.0.1/"));
  }

  /** Omits {@code text}, so that an update keeps the stored one. */
  MarkerSearch slack(ApiUser bot) throws IOException {
    SlackTimestamps timestamps = new SlackTimestamps(api.stores());
    for (String method : slackMethods()) {
      for (Message message : room.messages.subList(0, (int) MarkedRoom.FORWARD)) {
        ObjectNode arguments =
            Json.JSON
                .createObjectNode()
                .put("channel", room.channel())
                .put("user", SlackIds.user(room.owner.userId()))
                .put("file", SlackIds.file(message.allFiles().getFirst().fileId()))
                .put("include_all_metadata", true);
        arguments.putObject("metadata").put("event_type", "x").putObject("event_payload");
        Stream.of("ts", "timestamp", "message_ts", "thread_ts")
            .forEach(name -> arguments.put(name, timestamps.of(message)));
        call(
            "POST",
            "/slack/api/" + method,
            arguments.toString(),
            ValidatingApiClient.authorization(bot.token()));
      }
    }
    return this;
  }

  private static List<String> slackMethods() throws IOException {
    List<String> names = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java/io/kodama/feature/slack"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        SLACK_METHOD
            .matcher(Files.readString(file))
            .results()
            .forEach(match -> names.add(match.group(1)));
      }
    }
    assertThat(names)
        .contains("chat.update", "chat.stopStream", "conversations.open", "files.info");
    return names.stream().sorted().sorted(Comparator.comparingInt(MarkerSearch::rank)).toList();
  }

  MarkerSearch mcp(ApiUser user) throws IOException {
    String token =
        MarkedRoom.ok(user.post("/auth/assistants", Map.of("name", "Desk"))).text("token");
    Map<String, String> values =
        Map.of(
            "room_id",
            room.id.toString(),
            "user_id",
            room.owner.id(),
            "id",
            room.id + "/1",
            "query",
            MarkedRoom.MARKER + "text",
            "q",
            MarkedRoom.MARKER + "text");
    for (JsonNode tool : rpc(token, "tools/list", Map.of()).required("tools")) {
      Map<String, String> arguments = new HashMap<>();
      tool.at("/inputSchema/required")
          .forEach(name -> arguments.put(name.asText(), values.getOrDefault(name.asText(), "x")));
      rpc(token, "tools/call", Map.of("name", tool.required("name"), "arguments", arguments));
    }
    return this;
  }

  private JsonNode rpc(String token, String method, Object parameters) throws IOException {
    String body =
        Json.JSON.writeValueAsString(
            Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", parameters));
    return Json.JSON
        .readTree(call("POST", Api.BASE + "/mcp", body, ValidatingApiClient.authorization(token)))
        .required("result");
  }

  private static int rank(String call) {
    return (int) ORDER.stream().takeWhile(pattern -> !call.matches(pattern)).count();
  }

  private String call(String method, String path, String body, Map<String, String> headers)
      throws IOException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(api.client.base().resolve(path))
            .timeout(ApiFixture.TIMEOUT)
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    headers.forEach(request::header);
    HttpResponse<byte[]> response =
        HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray()).join();
    String name = String.join(" ", method, path, body);
    assertThat(response.statusCode()).as(name).isNotEqualTo(500);
    if (!path.contains("/auth/")) {
      assertThat(response.statusCode()).as(name).isNotEqualTo(401);
    }
    String text = new String(response.body(), UTF_8);
    String searched = response.headers() + text + unzip(response.body());
    MarkedRoom.KINDS.stream()
        .filter(kind -> searched.contains(MarkedRoom.MARKER + kind))
        .forEach(kind -> found.putIfAbsent(kind, name));
    return text;
  }

  private static String unzip(byte[] body) throws IOException {
    StringBuilder text = new StringBuilder();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(body))) {
      for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        text.append(entry.getName()).append(new String(zip.readAllBytes(), UTF_8));
      }
    }
    return text.toString();
  }
}
