package io.kodama.feature.mcp;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Caller;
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
      stringProperty("The next_cursor of the previous page. Omit it for the first page.");

  private final List<Endpoint> endpoints;

  McpTools(List<Endpoint> endpoints) {
    this.endpoints = List.copyOf(endpoints);
  }

  List<McpTool> all() {
    return List.of(
        readOnlyTool(
            "find_messages",
            "Find messages",
            "Searches the messages in the user's conversations by keyword, newest first. The query"
                + " supports the filters from:NAME, in:ROOM, before:2026-12-01, after:DATE and"
                + " has:file, \"quotes\" for an exact phrase, and -word to exclude a word."
                + " If the result has \"incomplete\": true, the search index is still being built"
                + " and messages may be missing.",
            "/search",
            Map.of(
                "q",
                stringProperty("The search query."),
                "limit",
                integerProperty("1 to 200"),
                CURSOR,
                CURSOR_PROPERTY),
            "q"),
        readOnlyTool(
            "list_conversations",
            "List conversations",
            "Lists the user's rooms, most recently active first, with the topic, latest message and"
                + " unread count of each. If posts_from is admins, other members can only reply in threads.",
            "/rooms",
            Map.of(
                "query",
                stringProperty("Part of a room name to filter by."),
                "limit",
                integerProperty("1 to 500"),
                CURSOR,
                CURSOR_PROPERTY)),
        readOnlyTool(
            "read_messages",
            "Read a conversation",
            "Returns the messages of a room, oldest first. Without before_seq or after_seq, returns"
                + " the latest messages. Each message has a sequence number, seq. Use thread_seq to"
                + " read one thread. In a poll, content is the question and poll has the options and"
                + " vote counts. In a forward, forwarded has the original message.",
            "/rooms/:room_id/messages",
            Map.of(
                ROOM,
                stringProperty("The room ID."),
                "before_seq",
                integerProperty("Return only messages with a lower seq."),
                "after_seq",
                integerProperty("Return only messages with a higher seq."),
                "thread_seq",
                integerProperty("The seq of the first message of the thread to read."),
                "limit",
                integerProperty("1 to 200")),
            ROOM),
        readOnlyTool(
            "list_members",
            "List members",
            "Lists the members of a room, with the user_id and name of each.",
            "/rooms/:room_id/members",
            Map.of(
                ROOM,
                stringProperty("The room ID."),
                "limit",
                integerProperty("1 to 500"),
                CURSOR,
                CURSOR_PROPERTY),
            ROOM),
        readOnlyTool(
            "find_people",
            "Find people",
            "Searches the users of this server by name.",
            "/users",
            Map.of(
                "query",
                stringProperty("Part of a username or display name."),
                "limit",
                integerProperty("1 to 100")),
            "query"),
        new McpTool(
            "send_message",
            "Send a message",
            "Sends a Markdown message as the user. Use @username to mention another user. Ask the"
                + " user for confirmation first.",
            schema(
                Map.of(
                    ROOM,
                    stringProperty("The room ID."),
                    "content",
                    stringProperty("The message text, at most 4,000 characters."),
                    "thread_seq",
                    integerProperty("To reply in a thread, the seq of its first message.")),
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
            "Returns the direct room between the user and another user, and creates it if needed."
                + " Pass its room_id to send_message.",
            schema(Map.of("user_id", stringProperty("The ID of the other user.")), "user_id"),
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

  /** Invokes an endpoint on behalf of the user. The endpoint's audit declaration applies. */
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
            // The body becomes part of the tool's result, so it must not be compressed.
            name -> name.equalsIgnoreCase("Accept-Encoding") ? null : original.headers().get(name),
            null);
    try {
      return new McpTool.Result(
          toJson(findEndpoint(method, path).handle(request), request.caller()), false);
    } catch (ApiException problem) {
      return new McpTool.Result(toJson(problem.toResponse(), request.caller()), true);
    }
  }

  private Endpoint findEndpoint(String method, String path) {
    return endpoints.stream()
        .filter(one -> one.method().equals(method) && one.path().equals(path))
        .findFirst()
        .orElseThrow();
  }

  private static String toJson(ApiResponse response, Caller caller) {
    Object body = response.body();
    return body == null
        ? "{}"
        : new String(ApiJson.writeResponse(body, caller), StandardCharsets.UTF_8);
  }
}
