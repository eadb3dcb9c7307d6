package io.kodama.feature.integrations.incoming;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.rest.ApiException;
import io.kodama.feature.linkpreviews.BlockImages;
import io.kodama.feature.linkpreviews.ImageOwner;
import io.kodama.model.Button;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageKey;
import io.kodama.model.MessageText;
import io.kodama.platform.db.Database;
import io.kodama.platform.runtime.Json;
import io.kodama.platform.slack.BlockKitValidator;
import io.kodama.platform.slack.BlockKitValidator.Rejection;
import io.kodama.platform.slack.BlockReferences;
import io.kodama.platform.slack.Layout;
import io.kodama.platform.slack.SlackButton;
import io.kodama.platform.slack.SlackControl;
import io.kodama.platform.slack.SlackMessageConverter;
import io.kodama.platform.slack.Surface;
import io.kodama.platform.slack.UsernameMentionResolver;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The messages that one request to an incoming webhook posts.
 *
 * @param texts one for each message
 * @param buttons of the last message
 * @param extras the source and the blocks; empty unless there is exactly one message
 * @param warning why the layout or a part of the text is dropped, in ASCII
 */
record WebhookContent(
    List<String> texts, List<Button> buttons, MessageExtras extras, @Nullable String warning) {

  /**
   * Converts a payload. One that is too large loses only its layout, because the tool that sends an
   * alert cannot shorten it.
   *
   * @param hasCallback whether the webhook receives button presses
   * @throws ApiException if the payload is invalid or has no text
   */
  static WebhookContent of(JsonNode payload, boolean hasCallback, Database database) {
    WebhookFieldTypes.check(payload);
    ObjectNode sent = keptFields(payload);
    Optional<Rejection> rejection = BlockKitValidator.check(Surface.MESSAGE, sent);
    if (rejection.isPresent() && !rejection.get().isOversized()) {
      throw ApiException.invalid(rejection.get().summary());
    }
    List<String> warnings = new ArrayList<>();
    rejection.map(Rejection::summary).ifPresent(warnings::add);
    BlockImages images = new BlockImages(database);
    Layout layout =
        SlackMessageConverter.toLayout(
            sent,
            new UsernameMentionResolver(),
            BlockReferences.NONE.withImages(
                image -> images.ofUrl(image.path("image_url").asText(""))));
    List<String> texts =
        WebhookTextSplitter.split(
            layout.markdown(), () -> warnings.add("msg_too_long: the end of the text is dropped"));
    if (texts.isEmpty()) {
      throw ApiException.invalid(rejection.map(Rejection::summary).orElse("no_text"));
    }
    List<Button> buttons = hasCallback ? SlackButton.toButtons(sent) : List.of();
    if (rejection.isEmpty() && (sent.has("blocks") || sent.has("attachments"))) {
      restrictControls(layout, sent, buttons);
      String source = layout.source().toString();
      String blocks = layout.messageBlocks();
      if (Layout.fits(source)
          && (blocks == null || Layout.fits(blocks))
          && MessageText.checkLong(layout.markdown()) == MessageText.Check.OK) {
        return new WebhookContent(
            List.of(layout.markdown()),
            buttons,
            MessageExtras.NONE.withSource(source).withBlocks(blocks),
            null);
      }
      warnings.add("msg_too_long: the layout is dropped");
    }
    return new WebhookContent(
        texts,
        buttons,
        MessageExtras.NONE,
        warnings.isEmpty() ? null : String.join("; ", warnings));
  }

  /** Returns the extras with image paths that end with the message. */
  MessageExtras extrasFor(MessageKey message, Database database) {
    return extras.withBlocks(
        new BlockImages(database)
            .bind(extras.blocks(), new ImageOwner.StoredMessage(message, false)));
  }

  /** Returns the fields that are stored, and that bots read back. */
  private static ObjectNode keptFields(JsonNode payload) {
    ObjectNode kept = Json.JSON.createObjectNode().put("text", payload.path("text").asText(""));
    for (String name : List.of("blocks", "attachments")) {
      if (!payload.path(name).isEmpty()) {
        kept.set(name, payload.path(name).deepCopy());
      }
    }
    return kept;
  }

  /** No bot receives actions, so only links and the buttons of the callback stay usable. */
  private static void restrictControls(Layout layout, JsonNode sent, List<Button> buttons) {
    // A generated action_id must not replace the value by which the callback knows a button.
    List<SlackButton> original = SlackButton.findAll(sent);
    List<SlackButton> stored = SlackButton.findAll(layout.source());
    Set<String> pressable = buttons.stream().map(Button::id).collect(Collectors.toSet());
    IdentityHashMap<JsonNode, String> buttonIds = new IdentityHashMap<>();
    for (int i = 0; i < Math.min(original.size(), stored.size()); i++) {
      buttonIds.put(stored.get(i).element(), original.get(i).id());
    }
    for (SlackControl control : layout.controls().values()) {
      ObjectNode wire = control.wire().remove(List.of("dispatch", "dispatch_on"));
      String buttonId = buttonIds.getOrDefault(control.element(), "");
      if (pressable.contains(buttonId)) {
        wire.put("button_id", buttonId);
      } else if (wire.findValue("url") == null) {
        wire.put("disabled", true);
      }
    }
  }
}
