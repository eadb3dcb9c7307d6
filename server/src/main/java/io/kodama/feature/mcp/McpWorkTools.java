package io.kodama.feature.mcp;

import static io.kodama.feature.mcp.McpSchemas.CURSOR_PROPERTY;
import static io.kodama.feature.mcp.McpSchemas.REPEAT_PROPERTY;
import static io.kodama.feature.mcp.McpSchemas.REQUEST_PROPERTY;
import static io.kodama.feature.mcp.McpSchemas.ROOM_PROPERTY;
import static io.kodama.feature.mcp.McpSchemas.enumProperty;
import static io.kodama.feature.mcp.McpSchemas.integerProperty;
import static io.kodama.feature.mcp.McpSchemas.schema;
import static io.kodama.feature.mcp.McpSchemas.stringProperty;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.RequestFields;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The MCP tools for tasks, shared notes and scheduled messages. No tool decides an approval,
 * because the audit log records a decision as the user's own.
 */
record McpWorkTools(McpApiCaller api, McpResultEnricher enricher) {

  private static final String MESSAGE_PATH = "/rooms/:room_id/messages/:seq";
  private static final String ROOM = "room_id";
  private static final String SEQ = "seq";
  private static final String CONTENT = "content";
  private static final String STATUS = "status";

  List<McpTool> all() {
    return List.of(
        new McpTool(
            "list_requests",
            "List open tasks and approvals",
            "Returns what the user owes (\"owed\") and waits for (\"awaited\"): messages with an"
                + " open task, approval or confirmation request, soonest due first. The user"
                + " approves, declines or confirms at the message's permalink.",
            schema(Map.of()),
            true,
            api.handler((user, _) -> call(user, "GET", "/requests", Map.of()))),
        new McpTool(
            "set_task_status",
            "Finish or reopen a task",
            "Marks a task that is assigned to the user as done, or opens it again. Ask the user for confirmation first.",
            schema(
                Map.of(
                    ROOM,
                    ROOM_PROPERTY,
                    SEQ,
                    integerProperty("The seq of the task's message."),
                    STATUS,
                    enumProperty("done", "open")),
                ROOM,
                SEQ,
                STATUS),
            false,
            api.handler(this::setTaskStatus)),
        new McpTool(
            "edit_note",
            "Edit a shared note",
            "Replaces the whole text of a message that has \"note\". If the note has changed since"
                + " rev, the error has its current state: apply your change to that and try again."
                + " Ask the user for confirmation first.",
            schema(
                Map.of(
                    ROOM,
                    ROOM_PROPERTY,
                    SEQ,
                    integerProperty("The seq of the note."),
                    "rev",
                    integerProperty("The rev of the note that you read, or 0 if it had none."),
                    CONTENT,
                    stringProperty("The new Markdown text, at most 32,768 bytes.")),
                ROOM,
                SEQ,
                "rev",
                CONTENT),
            false,
            /* destructive= */ true,
            api.handler(this::editNote)),
        new McpTool(
            "schedule_message",
            "Schedule a message",
            "Sends a Markdown message as the user later, once with send_at or regularly with repeat."
                + " Ask the user for confirmation first.",
            schema(
                Map.of(
                    ROOM,
                    ROOM_PROPERTY,
                    CONTENT,
                    stringProperty("The message text, at most 4,000 characters."),
                    "send_at",
                    stringProperty("An RFC 3339 time within one year. Omit it with repeat."),
                    "repeat",
                    REPEAT_PROPERTY,
                    "request",
                    REQUEST_PROPERTY),
                ROOM,
                CONTENT),
            false,
            api.handler(this::schedule)),
        new McpTool(
            "list_scheduled_messages",
            "List scheduled messages",
            "Lists the user's scheduled and repeating messages. send_at is the next time of each.",
            schema(Map.of("limit", integerProperty("1 to 200"), "cursor", CURSOR_PROPERTY)),
            true,
            api.handler((user, arguments) -> call(user, "GET", "/scheduled", arguments))));
  }

  private ObjectNode setTaskStatus(ApiRequest user, Map<String, Object> arguments) {
    Object status = RequestFields.required(arguments.get(STATUS), STATUS);
    requireMessage(arguments);
    if (!List.of("done", "open").contains(status.toString())) {
      throw ApiException.invalid(
          "status must be done or open. Only the user can approve or decline.");
    }
    return call(user, "PUT", MESSAGE_PATH + "/request/response", arguments);
  }

  /** The API would also edit the user's other messages. A note never stops being a note. */
  private ObjectNode editNote(ApiRequest user, Map<String, Object> arguments) {
    RequestFields.required(arguments.get(CONTENT), CONTENT);
    if (!(arguments.get("rev") instanceof Number rev)
        || rev instanceof Double
        || rev.longValue() < 0) {
      throw ApiException.invalid("rev must be the rev of the note that you read, or 0");
    }
    if (!api.call(user, "GET", MESSAGE_PATH, requireMessage(arguments)).has("note")) {
      throw ApiException.invalid("seq must be the seq of a shared note");
    }
    return call(user, "PATCH", MESSAGE_PATH, arguments);
  }

  private ObjectNode schedule(ApiRequest user, Map<String, Object> arguments) {
    Map<String, Object> message = new HashMap<>(arguments);
    message.put("client_id", UUID.randomUUID().toString());
    return call(user, "POST", "/scheduled", message);
  }

  /** Returns the arguments that identify a message. */
  private static Map<String, Object> requireMessage(Map<String, Object> arguments) {
    Object seq = RequestFields.required(arguments.get(SEQ), SEQ);
    if (!seq.toString().matches("[1-9][0-9]*")) {
      throw ApiException.invalid("seq must be the seq of a message");
    }
    return Map.of(ROOM, RequestFields.required(arguments.get(ROOM), ROOM), SEQ, seq);
  }

  private ObjectNode call(
      ApiRequest user, String method, String path, Map<String, Object> arguments) {
    return enricher.enrich(user, api.call(user, method, path, arguments));
  }
}
