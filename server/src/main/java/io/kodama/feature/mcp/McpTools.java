package io.kodama.feature.mcp;

import static io.kodama.feature.mcp.McpSchemas.CURSOR_PROPERTY;
import static io.kodama.feature.mcp.McpSchemas.REQUEST_PROPERTY;
import static io.kodama.feature.mcp.McpSchemas.ROOM_PROPERTY;
import static io.kodama.feature.mcp.McpSchemas.booleanProperty;
import static io.kodama.feature.mcp.McpSchemas.integerProperty;
import static io.kodama.feature.mcp.McpSchemas.schema;
import static io.kodama.feature.mcp.McpSchemas.stringProperty;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.RequestFields;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** The definitions of the MCP tools. */
record McpTools(McpApiCaller api, McpResultEnricher enricher) {

  private static final String ROOM = "room_id";
  private static final String CURSOR = "cursor";

  List<McpTool> all() {
    return Stream.concat(
            conversationTools().stream(), new McpWorkTools(api, enricher).all().stream())
        .toList();
  }

  private List<McpTool> conversationTools() {
    McpDocuments documents = new McpDocuments(api, enricher);
    return List.of(
        new McpTool(
            "find_messages",
            "Find messages",
            "Searches the user's conversations by keywords or a question. \"messages\" contain"
                + " every word, newest first. \"close_matches\" have other word forms, some of"
                + " the words, or a match inside a file, best first. The query supports the filters"
                + " from:NAME, from:me, in:ROOM, before:2026-12-01, after:DATE, is:pinned, is:saved,"
                + " is:thread and has:file, \"quotes\" for an exact phrase, and -word to exclude a word."
                + " If the result has \"incomplete\": true, the search index is not up to date"
                + " and messages may be missing.",
            schema(
                Map.of(
                    "q",
                    stringProperty("The search query."),
                    "limit",
                    integerProperty("1 to 200"),
                    CURSOR,
                    CURSOR_PROPERTY),
                "q"),
            true,
            api.handler(documents::findMessages)),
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
                + " vote counts. In a forward, forwarded has the original message. A task or an"
                + " approval has request, and a shared note has note.",
            "/rooms/:room_id/messages",
            Map.of(
                ROOM,
                ROOM_PROPERTY,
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
                ROOM, ROOM_PROPERTY, "limit", integerProperty("1 to 500"), CURSOR, CURSOR_PROPERTY),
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
                    ROOM_PROPERTY,
                    "content",
                    stringProperty("The message text, at most 4,000 characters."),
                    "thread_seq",
                    integerProperty("To reply in a thread, the seq of its first message."),
                    "request",
                    REQUEST_PROPERTY,
                    "note",
                    booleanProperty(
                        "Whether to send a shared note, which all members can edit. It can have 32,768 bytes.")),
                ROOM,
                "content"),
            false,
            api.handler(this::sendMessage)),
        new McpTool(
            "open_direct_conversation",
            "Open a direct conversation",
            "Returns the direct room between the user and another user, and creates it if needed."
                + " Pass its room_id to send_message.",
            schema(Map.of("user_id", stringProperty("The ID of the other user.")), "user_id"),
            false,
            api.handler(this::openDirectRoom)),
        new McpTool(
            "search",
            "Search for sources",
            "Returns the messages that best match keywords, each with a URL to cite. Every keyword must"
                + " occur in the message, so use few. Pass a result's id to fetch to read its context.",
            schema(
                Map.of("query", stringProperty("Keywords, and the filters of find_messages.")),
                "query"),
            true,
            api.handler(documents::search)),
        new McpTool(
            "fetch",
            "Fetch a source",
            "Returns a message as text, together with its thread or the messages around it.",
            schema(
                Map.of(
                    "id", stringProperty("The id of a search result, or a message's permalink.")),
                "id"),
            true,
            api.handler(documents::fetch)));
  }

  private ObjectNode sendMessage(ApiRequest user, Map<String, Object> arguments) {
    Map<String, Object> message = new HashMap<>(arguments);
    message.put("client_id", UUID.randomUUID().toString());
    return api.call(user, "POST", "/rooms/:room_id/messages", message);
  }

  private ObjectNode openDirectRoom(ApiRequest user, Map<String, Object> arguments) {
    String peer = RequestFields.required(arguments.get("user_id"), "user_id").toString();
    Map<String, Object> room = Map.of("room_type", "direct", "member_ids", List.of(peer));
    return enricher.enrich(user, api.call(user, "POST", "/rooms", room));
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
        api.handler(
            (user, arguments) -> enricher.enrich(user, api.call(user, "GET", path, arguments))));
  }
}
