package io.kodama.feature.slack.interactions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.platform.slack.SlackControl;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Writes a control and its checked values as Slack does. Users and rooms have their Slack IDs. */
final class ControlJson {

  /** The fields of an element that its action repeats, besides the initial value. */
  private static final Set<String> REPEATED =
      Set.of(
          "type",
          "action_id",
          "name",
          "text",
          "value",
          "style",
          "url",
          "icon",
          "confirm",
          "placeholder");

  private ControlJson() {}

  /** Returns an item of {@code actions}. */
  static ObjectNode action(SlackControl control, List<String> values, Instant now) {
    ObjectNode json = SlackJson.object();
    control
        .element()
        .propertyStream()
        .filter(field -> REPEATED.contains(field.getKey()) || field.getKey().startsWith("initial_"))
        .forEach(field -> json.set(field.getKey(), field.getValue()));
    if (control.isLegacy()) {
      for (String value : values) {
        String selected =
            ValueRules.selectsIds(control) ? value : option(control, value).path("value").asText();
        json.putArray("selected_options").addObject().put("value", selected);
      }
      return json;
    }
    switch (control.wire().path("type").asText()) {
      case "button" -> {}
      case "feedback" ->
          json.setAll(
              option(control, values.getFirst()).<ObjectNode>deepCopy().retain("text", "value"));
      default -> json.setAll(state(control, values));
    }
    return json.put("block_id", control.blockId()).put("action_ts", InteractionPayloads.ts(now));
  }

  /** Returns an item of {@code state.values}. An empty control has null or an empty array. */
  static ObjectNode state(SlackControl control, List<String> values) {
    String type = control.element().path("type").asText();
    String field =
        switch (type.replace("multi_", "")) {
          case "static_select", "overflow", "checkboxes", "radio_buttons" -> "selected_option";
          case "users_select" -> "selected_user";
          case "channels_select" -> "selected_channel";
          case "conversations_select" -> "selected_conversation";
          case "datepicker" -> "selected_date";
          case "timepicker" -> "selected_time";
          case "datetimepicker" -> "selected_date_time";
          case "rich_text_input" -> "rich_text_value";
          default -> "value";
        };
    ObjectNode json = SlackJson.object().put("type", type);
    ArrayNode items = json.arrayNode();
    for (String value : values) {
      switch (field) {
        case "selected_option" -> items.add(option(control, value));
        case "selected_date_time" -> items.add(Long.parseLong(value));
        case "rich_text_value" -> items.add(richText(control, value));
        default -> items.add(value);
      }
    }
    if (control.element().hasNonNull("timezone")) {
      json.set("timezone", control.element().path("timezone"));
    }
    return ValueRules.isMultiple(control)
        ? json.set(field + "s", items)
        : json.set(field, items.get(0));
  }

  /** Users edit rich text as plain text, so only an unchanged value keeps its formatting. */
  private static JsonNode richText(SlackControl control, String text) {
    if (text.equals(control.wire().at("/initial/0").textValue())) {
      return control.element().path("initial_value");
    }
    ObjectNode block = SlackJson.object().put("type", "rich_text");
    ObjectNode section = block.putArray("elements").addObject().put("type", "rich_text_section");
    section.putArray("elements").addObject().put("type", "text").put("text", text);
    return block;
  }

  private static JsonNode option(SlackControl control, String value) {
    return Objects.requireNonNull(control.options().get(value));
  }
}
