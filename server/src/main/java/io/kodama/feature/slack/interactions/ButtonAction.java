package io.kodama.feature.slack.interactions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.rest.ApiJson;
import io.kodama.feature.integrations.interactions.ButtonConfirmation;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.messages.SlackContentParser;
import io.kodama.model.Button;
import io.kodama.model.Shortcodes;
import io.kodama.model.UserId;
import io.kodama.platform.slack.EmojiNames;
import io.kodama.platform.slack.SlackButton;
import io.kodama.platform.slack.SlackControl;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * The part of an item of {@code buttons} that its bot receives when it is pressed.
 *
 * @param blockId the {@code block_id}, or the {@code callback_id} of a legacy attachment
 */
record ButtonAction(String blockId, JsonNode element) {

  static ButtonAction of(SlackButton button) {
    return of(button.blockId(), button.element());
  }

  private static ButtonAction of(String blockId, JsonNode element) {
    return new ButtonAction(
        blockId,
        element
            .<ObjectNode>deepCopy()
            .retain("type", "action_id", "name", "text", "value", "style", "confirm"));
  }

  /** Describes a button that was sent through Kodama's own API. */
  static ButtonAction of(Button button) {
    ObjectNode element =
        SlackJson.object()
            .put("type", "button")
            .put("action_id", button.id())
            .put("value", button.id());
    element.putObject("text").put("type", "plain_text").put("text", button.label());
    return new ButtonAction("buttons", element);
  }

  static ButtonAction decode(String json) {
    return ApiJson.read(json.getBytes(StandardCharsets.UTF_8), ButtonAction.class);
  }

  String encode() {
    return new String(ApiJson.write(this), StandardCharsets.UTF_8);
  }

  boolean matches(SlackControl control) {
    return equals(of(control.blockId(), control.element()));
  }

  /** Returns the button as a control, for a message whose blocks do not contain it. */
  SlackControl toControl() {
    ObjectNode wire = SlackJson.object().put("type", "button").put("dispatch", true);
    ObjectNode block = SlackJson.object().put(isLegacy() ? "callback_id" : "block_id", blockId);
    return new SlackControl("button", blockId, element, wire, Map.of(), block, 0);
  }

  boolean hasConfirmation() {
    return element.path("confirm").isObject();
  }

  /** Converts the {@code confirm} object, which has other fields in a legacy attachment. */
  ButtonConfirmation confirmation(UserId bot, SlackContentParser parser) {
    JsonNode dialog = element.path("confirm");
    return new ButtonConfirmation(
        plainText(dialog.path("title")),
        parser.textToMarkdown(bot, dialog.path("text")),
        plainText(dialog.path(isLegacy() ? "ok_text" : "confirm")),
        plainText(dialog.path(isLegacy() ? "dismiss_text" : "deny")),
        (isLegacy() ? element : dialog).path("style").asText().equals("danger"));
  }

  private static String plainText(JsonNode text) {
    return Shortcodes.replace(text.path("text").asText(text.asText("")), EmojiNames::toText);
  }

  /** Returns whether the button is in the {@code actions} of an attachment, not in a block. */
  boolean isLegacy() {
    return !element.has("action_id");
  }
}
