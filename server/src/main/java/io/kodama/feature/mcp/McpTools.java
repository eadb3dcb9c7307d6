package io.kodama.feature.mcp;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The MCP tools. Each calls the HTTP API on behalf of the user, so an MCP client has no permissions
 * beyond the user's.
 */
final class McpTools {

  private static final String ROOM = "room_id";
  private static final String CURSOR = "cursor";
  private static final Map<String, Object> CURSOR_PROPERTY =
      stringProperty("next_cursor of the page before, for the next one");

  private final List<Endpoint> endpoints;

  McpTools(List<Endpoint> endpoints) {
    this.endpoints = List.copyOf(endpoints);
  }

  List<McpTool> all() {
    return List.of(
        readOnlyTool(
            "find_messages",
            "Find messages",
            "Finds messages in the person's conversations by words. Filters in the query: from:NAME, in:ROOM, before:2026-12-01, after:,"
                + " has:file; \"in quotes\" exactly, -without. Newest first.",
            "/search",
            Map.of(
                "q",
                stringProperty("what to look for"),
                "limit",
                integerProperty("1 to 200"),
                CURSOR,
                CURSOR_PROPERTY),
            "q"),
        readOnlyTool(
            "list_conversations",
            "List conversations",
            "The person's rooms, the latest activity first, with their newest message and how much is unread.",
            "/rooms",
            Map.of(
                "query",
                stringProperty("a part of a name"),
                "limit",
                integerProperty("1 to 500"),
                CURSOR,
                CURSOR_PROPERTY)),
        readOnlyTool(
            "read_messages",
            "Read a conversation",
            "Messages of a room, oldest first; without a place the newest ones. Each has a seq; thread_seq reads one thread.",
            "/rooms/:room_id/messages",
            Map.of(
                ROOM,
                stringProperty("of the room"),
                "before_seq",
                integerProperty("only older ones"),
                "after_seq",
                integerProperty("only newer ones"),
                "thread_seq",
                integerProperty("the message that begins the thread"),
                "limit",
                integerProperty("1 to 200")),
            ROOM),
        readOnlyTool(
            "list_members",
            "List members",
            "Who is in a room, with the names that belong to user_id.",
            "/rooms/:room_id/members",
            Map.of(
                ROOM,
                stringProperty("of the room"),
                "limit",
                integerProperty("1 to 500"),
                CURSOR,
                CURSOR_PROPERTY),
            ROOM),
        readOnlyTool(
            "find_people",
            "Find people",
            "People of this server by a part of their name.",
            "/users",
            Map.of(
                "query", stringProperty("a part of a name"), "limit", integerProperty("1 to 100")),
            "query"),
        new McpTool(
            "send_message",
            "Send a message",
            "Sends a message in the person's name, in Markdown; @username calls somebody. Ask the person first.",
            schema(
                Map.of(
                    ROOM,
                    stringProperty("of the room"),
                    "content",
                    stringProperty("at most 4,000 characters"),
                    "thread_seq",
                    integerProperty("the message that it answers in a thread")),
                ROOM,
                "content"),
            false,
            (caller, arguments) -> {
              Map<String, Object> message = new HashMap<>(arguments);
              message.put("client_id", UUID.randomUUID().toString());
              return invoke(caller, "POST", "/rooms/:room_id/messages", message);
            }),
        new McpTool(
            "open_direct_conversation",
            "Open a direct conversation",
            "The room of the person and one other, made when there is none; its room_id takes messages.",
            schema(Map.of("user_id", stringProperty("of the other one")), "user_id"),
            false,
            (caller, arguments) ->
                invoke(
                    caller,
                    "POST",
                    "/rooms",
                    Map.of(
                        "room_type",
                        "direct",
                        "member_ids",
                        List.of(String.valueOf(arguments.get("user_id")))))));
  }

  private McpTool readOnlyTool(
      String name,
      String title,
      String description,
      String path,
      Map<String, Object> properties,
      String... required) {
    return new McpTool(
        name,
        title,
        description,
        schema(properties, required),
        true,
        (caller, arguments) -> invoke(caller, "GET", path, arguments));
  }

  private static Map<String, Object> schema(Map<String, Object> properties, String... required) {
    return Map.of("type", "object", "properties", properties, "required", List.of(required));
  }

  private static Map<String, Object> stringProperty(String description) {
    return Map.of("type", "string", "description", description);
  }

  private static Map<String, Object> integerProperty(String description) {
    return Map.of("type", "integer", "description", description);
  }

  /** Invokes an endpoint on behalf of the user. */
  private McpTool.Result invoke(
      Object caller, String method, String path, Map<String, Object> arguments) {
    ApiRequest original = (ApiRequest) caller;
    Map<String, String> parameters = new LinkedHashMap<>();
    arguments.forEach((name, value) -> parameters.put(name, String.valueOf(value)));
    boolean isGet = method.equals("GET");
    ApiRequest request =
        new ApiRequest(
            original.caller(),
            original.address(),
            original.client(),
            original.server(),
            parameters,
            isGet ? parameters : Map.of(),
            isGet ? Buffer.buffer() : Buffer.buffer(ApiJson.write(arguments)),
            original.headers(),
            null);
    try {
      return new McpTool.Result(
          toJson(findEndpoint(method, path).handler().handle(request)), false);
    } catch (ApiException problem) {
      return new McpTool.Result(toJson(problem.toResponse()), true);
    }
  }

  private Endpoint findEndpoint(String method, String path) {
    return endpoints.stream()
        .filter(one -> one.method().equals(method) && one.path().equals(path))
        .findFirst()
        .orElseThrow();
  }

  private static String toJson(ApiResponse response) {
    Object body = response.body();
    return body == null ? "{}" : new String(ApiJson.write(body), StandardCharsets.UTF_8);
  }
}
