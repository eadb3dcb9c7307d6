package io.kodama.platform.slack;

import static java.util.Map.entry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.model.CodePoints;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Converts the fields of one interactive element, of Block Kit or of a legacy attachment. Single
 * use.
 */
final class ControlConverter {

  /** Kodama's type for each of Slack's. */
  private static final Map<String, String> TYPES =
      Map.ofEntries(
          entry("button", "button"),
          entry("icon_button", "button"),
          entry("overflow", "overflow"),
          entry("checkboxes", "checkboxes"),
          entry("radio_buttons", "radio_buttons"),
          entry("feedback_buttons", "feedback"),
          entry("static_select", "select"),
          entry("multi_static_select", "select"),
          entry("users_select", "select"),
          entry("multi_users_select", "select"),
          entry("channels_select", "select"),
          entry("multi_channels_select", "select"),
          entry("conversations_select", "select"),
          entry("multi_conversations_select", "select"),
          entry("datepicker", "date"),
          entry("timepicker", "time"),
          entry("datetimepicker", "datetime"),
          entry("plain_text_input", "text_input"),
          entry("rich_text_input", "text_input"),
          entry("email_text_input", "text_input"),
          entry("url_text_input", "text_input"),
          entry("number_input", "text_input"));

  private static final Map<String, String> ROOM_TYPES =
      Map.of("public", "channel", "private", "group", "mpim", "group", "im", "direct");
  private static final Map<String, String> TRIGGERS =
      Map.of("on_enter_pressed", "enter", "on_character_entered", "input");
  private static final Pattern NUMBER = Pattern.compile("-?(?:\\d{1,30}|\\d{0,30}\\.\\d{1,30})");
  private static final Pattern SINGLE_DIGIT = Pattern.compile("\\b\\d\\b");

  final ObjectNode wire;

  /** See {@link SlackControl#options}. */
  final Map<String, JsonNode> options = new LinkedHashMap<>();

  private final BlockIds optionIds = new BlockIds();
  private final String type;
  private final JsonNode element;
  private final TextConverter texts;
  private final BlockReferences references;

  /**
   * @param type Block Kit's type, for which {@link #isControl} is true
   */
  ControlConverter(String type, JsonNode element, TextConverter texts, BlockReferences references) {
    this.wire = Fragment.node(Objects.requireNonNull(TYPES.get(type)));
    this.type = type;
    this.element = element;
    this.texts = texts;
    this.references = references;
  }

  static boolean isControl(String type) {
    return TYPES.containsKey(type);
  }

  Fragment convert(String id, boolean dispatches) {
    wire.put("id", id);
    putFlag("dispatch", dispatches);
    putFlag("autofocus", element.path("focus_on_load").asBoolean());
    putText("placeholder", element.path("placeholder"));
    if (element.path("confirm").isObject()) {
      confirmation(element.path("confirm"));
    }
    switch (wire.path("type").asText()) {
      case "button" -> button();
      case "select" -> select();
      case "text_input" -> textInput(dispatches);
      case "feedback" -> {
        addOption(element.path("positive_button"), "");
        addOption(element.path("negative_button"), "");
      }
      case "date", "time" ->
          putList(
              "initial",
              values("initial_date", "initial_time")
                  .map(value -> SINGLE_DIGIT.matcher(value).replaceAll("0$0")));
      case "datetime" -> putList("initial", values("initial_date_time"));
      default -> staticOptions();
    }
    return new Fragment(markdown(), wire);
  }

  /** The fallback has the links, and the options that are visible without opening a menu. */
  private String markdown() {
    Stream<JsonNode> choices = options.values().stream();
    return switch (type) {
      case "overflow" -> Fragment.joinText(" · ", choices.map(texts::link));
      case "checkboxes", "radio_buttons" -> Fragment.joinText("\n", choices.map(this::listItem));
      default -> texts.link(element);
    };
  }

  private String listItem(JsonNode option) {
    return "- "
        + Fragment.joinText(
            ": ", Stream.of("text", "description").map(option::path).map(texts::markdown));
  }

  private void button() {
    wire.put("label", texts.plain(element.path("text")));
    putText("accessibility_label", element.path("accessibility_label"));
    copyUrl(element, wire);
    String style = element.path("style").asText();
    if (style.equals("primary") || style.equals("danger")) {
      wire.put("style", style);
    }
  }

  private void confirmation(JsonNode dialog) {
    ObjectNode json =
        wire.putObject("confirm")
            .put("title", texts.plain(dialog.path("title")))
            .put("confirm", texts.plain(dialog.path(dialog.has("ok_text") ? "ok_text" : "confirm")))
            .put(
                "deny",
                texts.plain(dialog.path(dialog.has("dismiss_text") ? "dismiss_text" : "deny")));
    json.set("text", TextConverter.required(texts.convert(dialog.path("text"))));
    if (dialog.path("style").asText(element.path("style").asText()).equals("danger")) {
      json.put("danger", true);
    }
  }

  private void select() {
    putText("placeholder", element.path("text")); // of a legacy menu
    putFlag("multiple", type.startsWith("multi_"));
    putCount("max_selected", element.path("max_selected_items"));
    if (type.endsWith("static_select")) {
      wire.put("source", "static");
      staticOptions();
    } else if (type.endsWith("users_select")) {
      wire.put("source", "users");
      putList(
          "initial",
          values("initial_user", "initial_users", "selected_options")
              .flatMap(id -> references.userId().apply(id).stream())
              .map(UserId::toString));
    } else {
      roomSelect();
    }
  }

  private void roomSelect() {
    wire.put("source", "rooms");
    putList(
        "room_types",
        type.endsWith("channels_select")
            ? Stream.of("channel")
            : translate(element.at("/filter/include"), ROOM_TYPES));
    putList(
        "initial",
        values(
                "initial_channel",
                "initial_channels",
                "initial_conversation",
                "initial_conversations",
                "selected_options")
            .flatMap(id -> references.roomId().apply(id).stream())
            .map(RoomId::toString));
    putFlag(
        "default_to_current_room",
        !wire.has("initial") && element.path("default_to_current_conversation").asBoolean());
  }

  private void staticOptions() {
    wire.putArray("options");
    element.path("options").forEach(option -> addOption(option, ""));
    for (JsonNode group : element.path("option_groups")) {
      // Each option repeats the label, and no limit applies to a legacy menu.
      String label =
          CodePoints.truncate(
              texts.plain(group.path(group.has("label") ? "label" : "text")),
              BlockKitRules.MAX_LABEL_LENGTH);
      group.path("options").forEach(option -> addOption(option, label));
    }
    Map<String, String> ids = new HashMap<>();
    options.forEach((id, option) -> ids.putIfAbsent(valueOf(option), id));
    putList(
        "initial",
        values("initial_option", "initial_options", "selected_options")
            .map(ids::get)
            .filter(Objects::nonNull));
  }

  private void addOption(JsonNode option, String group) {
    if (!option.has("text")) {
      return;
    }
    String id = optionIds.next(valueOf(option));
    options.put(id, option);
    ObjectNode json = wire.withArrayProperty("options").addObject().put("value", id);
    json.set("text", TextConverter.required(texts.convert(option.path("text"))));
    texts.convert(option.path("description")).setIn(json, "description");
    if (!group.isEmpty()) {
      json.put("group", group);
    }
    if (type.equals("overflow")) {
      copyUrl(option, json);
    }
  }

  private void textInput(boolean dispatches) {
    String initial = element.path("initial_value").asText("");
    switch (type) {
      case "rich_text_input" -> {
        wire.put("multiline", true);
        initial = RichTextConverter.toPlainText(element.path("initial_value"), texts.names());
      }
      case "email_text_input" -> wire.put("format", "email");
      case "url_text_input" -> wire.put("format", "url");
      case "number_input" ->
          wire.put(
              "format", element.path("is_decimal_allowed").asBoolean() ? "decimal" : "integer");
      default -> putFlag("multiline", element.path("multiline").asBoolean());
    }
    putList("initial", Stream.of(initial).filter(text -> !text.isEmpty()));
    for (String bound : List.of("min", "max")) {
      putCount(bound + "_length", element.path(bound + "_length"));
      String number = element.path(bound + "_value").asText();
      if (NUMBER.matcher(number).matches()) {
        wire.put(bound, new BigDecimal(number));
      }
    }
    if (dispatches) {
      JsonNode triggers = element.at("/dispatch_action_config/trigger_actions_on");
      putList(
          "dispatch_on", triggers.isEmpty() ? Stream.of("enter") : translate(triggers, TRIGGERS));
    }
  }

  /** Returns the values in fields that hold a scalar, an option, or an array of either. */
  private Stream<String> values(String... fields) {
    return Stream.of(fields)
        .map(element::path)
        .flatMap(field -> field.isArray() ? field.valueStream() : Stream.of(field))
        .map(ControlConverter::valueOf)
        .filter(value -> !value.isEmpty());
  }

  private static String valueOf(JsonNode node) {
    return node.isObject()
        ? node.path("value").asText(node.at("/text/text").asText())
        : node.asText("");
  }

  private static Stream<String> translate(JsonNode names, Map<String, String> table) {
    return names.valueStream().map(name -> table.get(name.asText())).filter(Objects::nonNull);
  }

  private static void copyUrl(JsonNode from, ObjectNode to) {
    String url = from.path("url").asText("").strip();
    if (MrkdwnConverter.isSafeUrl(url)) {
      to.put("url", url);
    }
  }

  private void putList(String field, Stream<String> values) {
    values.distinct().forEach(value -> wire.withArrayProperty(field).add(value));
  }

  private void putText(String field, JsonNode text) {
    String plain = texts.plain(text);
    if (!plain.isBlank()) {
      wire.put(field, plain);
    }
  }

  private void putCount(String field, JsonNode count) {
    if (count.asInt() > 0) {
      wire.put(field, count.asInt());
    }
  }

  private void putFlag(String field, boolean value) {
    if (value) {
      wire.put(field, true);
    }
  }
}
