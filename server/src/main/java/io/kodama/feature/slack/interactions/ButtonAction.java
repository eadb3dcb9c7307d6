package io.kodama.feature.slack.interactions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.rest.ApiJson;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.model.Button;
import io.kodama.platform.slack.SlackButton;
import java.nio.charset.StandardCharsets;

/**
 * The part of a button that its bot receives when it is pressed.
 *
 * @param blockId the {@code block_id}, or the {@code callback_id} of a legacy attachment
 */
record ButtonAction(String blockId, JsonNode element) {

  static ButtonAction of(SlackButton button) {
    ObjectNode element = button.element().deepCopy();
    return new ButtonAction(
        button.blockId(), element.retain("type", "action_id", "name", "text", "value", "style"));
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

  /** Returns whether the button is in the {@code actions} of an attachment, not in a block. */
  boolean isLegacy() {
    return !element.has("action_id");
  }
}
