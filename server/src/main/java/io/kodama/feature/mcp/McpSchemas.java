package io.kodama.feature.mcp;

import java.util.List;
import java.util.Map;

/** Builds the JSON Schemas of tool arguments. */
final class McpSchemas {

  static final Map<String, Object> ROOM_PROPERTY = stringProperty("The room ID.");
  static final Map<String, Object> CURSOR_PROPERTY =
      stringProperty("The next_cursor of the previous page. Omit it for the first page.");

  static final Map<String, Object> REQUEST_PROPERTY =
      objectProperty(
          "Makes the message a task, or asks for approval. Omit it for an ordinary message.",
          Map.of(
              "kind", enumProperty("task", "approval"),
              "assignee_ids", arrayProperty("string", "The user IDs of 1 to 50 room members."),
              "needs_all",
                  booleanProperty(
                      "Whether every assignee must finish a task. Omit it for an approval."),
              "due_date", stringProperty("The due day, such as 2027-01-31.")),
          "kind",
          "assignee_ids");

  static final Map<String, Object> REPEAT_PROPERTY =
      objectProperty(
          "Repeats the message until the user cancels it. Working days exclude the company's days off.",
          Map.of(
              "kind",
                  enumProperty(
                      "working_days",
                      "weekly",
                      "monthly_date",
                      "monthly_weekday",
                      "last_working_day"),
              "time", stringProperty("The local time, such as 09:30."),
              "time_zone", stringProperty("An IANA time zone, such as Asia/Tokyo."),
              "days",
                  arrayProperty(
                      "integer", "Only for weekly and monthly_weekday: 1 (Monday) to 7 (Sunday)."),
              "interval_weeks", integerProperty("Only for weekly: 1 to 52."),
              "day_of_month", integerProperty("Only for monthly_date: 1 to 31."),
              "week_of_month",
                  integerProperty("Only for monthly_weekday: 1 to 4, or -1 for the last.")),
          "kind",
          "time",
          "time_zone");

  private McpSchemas() {}

  static Map<String, Object> schema(Map<String, Object> properties, String... required) {
    return Map.of("type", "object", "properties", properties, "required", List.of(required));
  }

  static Map<String, Object> stringProperty(String description) {
    return Map.of("type", "string", "description", description);
  }

  static Map<String, Object> integerProperty(String description) {
    return Map.of("type", "integer", "description", description);
  }

  static Map<String, Object> booleanProperty(String description) {
    return Map.of("type", "boolean", "description", description);
  }

  static Map<String, Object> enumProperty(String... values) {
    return Map.of("type", "string", "enum", List.of(values));
  }

  private static Map<String, Object> arrayProperty(String itemType, String description) {
    return Map.of("type", "array", "items", Map.of("type", itemType), "description", description);
  }

  private static Map<String, Object> objectProperty(
      String description, Map<String, Object> properties, String... required) {
    return Map.of(
        "type",
        "object",
        "description",
        description,
        "properties",
        properties,
        "required",
        List.of(required));
  }
}
