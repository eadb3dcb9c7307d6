package io.kodama.feature.mcp;

import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Json;
import io.kodama.core.rest.Problem;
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
public final class AssistantTools {

  private static final String ROOM = "room_id";
  private static final String CURSOR = "cursor";
  private static final Map<String, Object> PAGE =
      text("next_cursor of the page before, for the next one");

  private final List<Endpoint> endpoints;

  public AssistantTools(List<Endpoint> endpoints) {
    this.endpoints = List.copyOf(endpoints);
  }

  List<Tool> all() {
    return List.of(
        reading(
            "find_messages",
            "Find messages",
            "Finds messages in the person's conversations by words. Filters in the query: from:NAME, in:ROOM, before:2026-12-01, after:,"
                + " has:file; \"in quotes\" exactly, -without. Newest first.",
            "/search",
            Map.of("q", text("what to look for"), "limit", number("1 to 200"), CURSOR, PAGE),
            "q"),
        reading(
            "list_conversations",
            "List conversations",
            "The person's rooms, the latest activity first, with their newest message and how much is unread.",
            "/rooms",
            Map.of("query", text("a part of a name"), "limit", number("1 to 500"), CURSOR, PAGE)),
        reading(
            "read_messages",
            "Read a conversation",
            "Messages of a room, oldest first; without a place the newest ones. Each has a seq; thread_seq reads one thread.",
            "/rooms/:room_id/messages",
            Map.of(
                ROOM,
                text("of the room"),
                "before_seq",
                number("only older ones"),
                "after_seq",
                number("only newer ones"),
                "thread_seq",
                number("the message that begins the thread"),
                "limit",
                number("1 to 200")),
            ROOM),
        reading(
            "list_members",
            "List members",
            "Who is in a room, with the names that belong to user_id.",
            "/rooms/:room_id/members",
            Map.of(ROOM, text("of the room"), "limit", number("1 to 500"), CURSOR, PAGE),
            ROOM),
        reading(
            "find_people",
            "Find people",
            "People of this server by a part of their name.",
            "/users",
            Map.of("query", text("a part of a name"), "limit", number("1 to 100")),
            "query"),
        new Tool(
            "send_message",
            "Send a message",
            "Sends a message in the person's name, in Markdown; @username calls somebody. Ask the person first.",
            schema(
                Map.of(
                    ROOM,
                    text("of the room"),
                    "content",
                    text("at most 4,000 characters"),
                    "thread_seq",
                    number("the message that it answers in a thread")),
                ROOM,
                "content"),
            false,
            (caller, arguments) -> {
              Map<String, Object> message = new HashMap<>(arguments);
              message.put("client_id", UUID.randomUUID().toString());
              return call(caller, "POST", "/rooms/:room_id/messages", message);
            }),
        new Tool(
            "open_direct_conversation",
            "Open a direct conversation",
            "The room of the person and one other, made when there is none; its room_id takes messages.",
            schema(Map.of("user_id", text("of the other one")), "user_id"),
            false,
            (caller, arguments) ->
                call(
                    caller,
                    "POST",
                    "/rooms",
                    Map.of(
                        "room_type",
                        "direct",
                        "member_ids",
                        List.of(String.valueOf(arguments.get("user_id")))))));
  }

  private Tool reading(
      String name,
      String title,
      String description,
      String path,
      Map<String, Object> properties,
      String... required) {
    return new Tool(
        name,
        title,
        description,
        schema(properties, required),
        true,
        (caller, arguments) -> call(caller, "GET", path, arguments));
  }

  private static Map<String, Object> schema(Map<String, Object> properties, String... required) {
    return Map.of("type", "object", "properties", properties, "required", List.of(required));
  }

  private static Map<String, Object> text(String description) {
    return Map.of("type", "string", "description", description);
  }

  private static Map<String, Object> number(String description) {
    return Map.of("type", "integer", "description", description);
  }

  /** Invokes an endpoint on behalf of the user. */
  private Tool.Result call(
      Object caller, String method, String path, Map<String, Object> arguments) {
    Call asked = (Call) caller;
    Map<String, String> texts = new LinkedHashMap<>();
    arguments.forEach((name, value) -> texts.put(name, String.valueOf(value)));
    boolean isReading = method.equals("GET");
    Call call =
        new Call(
            asked.caller(),
            asked.address(),
            asked.client(),
            asked.server(),
            texts,
            isReading ? texts : Map.of(),
            isReading ? Buffer.buffer() : Buffer.buffer(Json.write(arguments)),
            asked.headers(),
            null);
    try {
      return new Tool.Result(json(endpoint(method, path).handler().handle(call)), false);
    } catch (Problem problem) {
      return new Tool.Result(json(problem.answer()), true);
    }
  }

  private Endpoint endpoint(String method, String path) {
    return endpoints.stream()
        .filter(one -> one.method().equals(method) && one.path().equals(path))
        .findFirst()
        .orElseThrow();
  }

  private static String json(Answer answer) {
    Object body = answer.body();
    return body == null ? "{}" : new String(Json.write(body), StandardCharsets.UTF_8);
  }
}
