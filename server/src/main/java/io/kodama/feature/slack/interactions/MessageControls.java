package io.kodama.feature.slack.interactions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.rest.ApiJson;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.messages.SlackContentParser;
import io.kodama.model.Button;
import io.kodama.model.Message;
import io.kodama.platform.runtime.Json;
import io.kodama.platform.slack.SlackButton;
import io.kodama.platform.slack.SlackControl;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The controls of a stored or ephemeral message.
 *
 * @param source the Slack message; empty if users see no blocks
 */
record MessageControls(JsonNode source) {

  private static final MessageControls NONE = new MessageControls(SlackJson.object());

  static MessageControls of(Message message) {
    return message.extras().blocks() == null ? NONE : parse(message.extras().source());
  }

  static MessageControls parse(@Nullable String source) {
    try {
      return source == null ? NONE : new MessageControls(Json.JSON.readTree(source));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads the result of {@link #encode}. The text must be from a token that the server signed. */
  static MessageControls decode(@Nullable String text) {
    if (text == null) {
      return NONE;
    }
    try (var in =
        new InflaterInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(text)))) {
      return new MessageControls(Json.JSON.readTree(in));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Compresses the layout for the token of an ephemeral message. Null if it has no control. */
  @Nullable String encode() {
    if (byId().isEmpty()) {
      return null;
    }
    byte[] json = ApiJson.write(source.<ObjectNode>deepCopy().retain("blocks", "attachments"));
    try (var in = new DeflaterInputStream(new ByteArrayInputStream(json))) {
      return Base64.getEncoder().encodeToString(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Map<String, SlackControl> byId() {
    return SlackContentParser.controls(source);
  }

  /** Returns a control as a button in Kodama's own format, if it is one. */
  Optional<Button> findButton(SlackControl control) {
    return SlackButton.findAll(source).stream()
        .filter(button -> ButtonAction.of(button).matches(control))
        .map(button -> new Button(button.id(), button.label(), null))
        .findFirst();
  }
}
