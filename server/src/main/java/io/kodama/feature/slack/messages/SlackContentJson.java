package io.kodama.feature.slack.messages;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.kodama.core.rest.ApiJson;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.model.Button;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageExtras.GroupMention;
import io.kodama.model.MessageText;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.Json;
import io.kodama.platform.slack.MarkdownConverter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes the {@code text}, {@code blocks} and {@code attachments} of a stored message. */
public final class SlackContentJson {
  private SlackContentJson() {}

  /** Returns the fields as a Slack bot sent them, or converted from Kodama's content. */
  static ObjectNode of(Message message) {
    return of(message, ChannelReferences.NONE);
  }

  static ObjectNode of(Message message, ChannelReferences channels) {
    ObjectNode json = SlackJson.object().put("text", "");
    String source = message.extras().source();
    if (source != null) {
      return json.setAll(parse(source));
    }
    String text = text(message, channels);
    json.put("text", text);
    if (!message.buttons().isEmpty()) {
      ArrayNode blocks = json.putArray("blocks");
      blocks
          .addObject()
          .put("type", "section")
          .putObject("text")
          .put("type", "mrkdwn")
          .put("text", text);
      ArrayNode elements = blocks.addObject().put("type", "actions").putArray("elements");
      message.buttons().forEach(button -> writeButton(elements.addObject(), button));
    }
    return json;
  }

  /** Returns the fields of a bot's message that has not been sent yet. */
  public static ObjectNode ofUnsent(String markdown, @Nullable String source) {
    return source == null
        ? SlackJson.object().put("text", MarkdownConverter.toMrkdwn(markdown, List.of()))
        : SlackJson.object().put("text", "").setAll(parse(source));
  }

  /** Slack has no fields for a forward or a poll, so they become attachments. */
  private static ObjectNode withExtras(ObjectNode json, MessageExtras extras) {
    if (extras.forwarded() != null) {
      addAttachment(json, extras.forwarded().content()).put("is_share", true);
    }
    if (extras.poll() != null) {
      addAttachment(
              json,
              extras.poll().options().stream()
                  .map(option -> "• " + option.text())
                  .collect(Collectors.joining("\n")))
          .put("title", "Poll");
    }
    return json;
  }

  private static ObjectNode addAttachment(ObjectNode json, String markdown) {
    return json.withArrayProperty("attachments")
        .addObject()
        .put("text", MarkdownConverter.toMrkdwn(markdown, List.of()));
  }

  /**
   * Like {@link #of}, with the forward and the poll, which an update cannot change. Keeps the
   * values as text, because a tree can need 50 times as much memory.
   */
  static ObjectNode unparsed(Message message, ChannelReferences channels) {
    String source = message.extras().source();
    if (source == null || message.extras().forwarded() != null || message.extras().poll() != null) {
      return withExtras(of(message, channels), message.extras());
    }
    ObjectNode json = SlackJson.object().put("text", "");
    try (JsonParser parser = Json.JSON.createParser(source.toCharArray())) {
      parser.nextToken();
      for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
        parser.nextToken();
        int from = (int) parser.currentTokenLocation().getCharOffset();
        parser.skipChildren().finishToken();
        int to = (int) parser.currentLocation().getCharOffset();
        json.putRawValue(name, new RawValue(source.substring(from, to)));
      }
      return json;
    } catch (IOException e) {
      throw new IllegalStateException("The stored source of a message is not a JSON object", e);
    }
  }

  private static ObjectNode parse(String source) {
    try {
      return Json.JSON.readValue(source, ObjectNode.class);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("The stored source of a message is not a JSON object", e);
    }
  }

  private static void writeButton(ObjectNode json, Button button) {
    json.put("type", "button").put("action_id", button.id()).put("value", button.id());
    json.putObject("text").put("type", "plain_text").put("text", button.label());
    if (button.style() != null) {
      json.put("style", ApiJson.wireName(button.style()));
    }
  }

  private static String text(Message message, ChannelReferences channels) {
    return switch (message.messageType()) {
      case Message.FILE_TYPE, Message.DELETED_TYPE -> "";
      case MessageText.DEFAULT_TYPE ->
          MarkdownConverter.toMrkdwn(message.content(), mentions(message, channels));
      default -> MarkdownConverter.escape(message.content());
    };
  }

  private static List<MarkdownConverter.Token> mentions(
      Message message, ChannelReferences channels) {
    String text = message.content();
    List<MarkdownConverter.Token> tokens = new ArrayList<>(channels.tokens(text));
    for (Mention mention : message.mentions()) {
      UserId user = mention.userId();
      token(
              text,
              mention.from(),
              mention.to(),
              _ -> user == null ? "!channel" : "@" + SlackIds.user(user))
          .ifPresent(tokens::add);
    }
    for (GroupMention mention : message.extras().groupMentions()) {
      long group = mention.groupId();
      token(
              text,
              mention.from(),
              mention.to(),
              typed ->
                  group == GroupMention.HERE
                      ? "!here"
                      : "!subteam^"
                          + SlackIds.userGroup(group)
                          + "|"
                          + MarkdownConverter.escape(typed))
          .ifPresent(tokens::add);
    }
    return tokens;
  }

  /** Returns empty for a range outside the text, which an edit by an older server can leave. */
  private static Optional<MarkdownConverter.Token> token(
      String text, int fromCodePoint, int toCodePoint, UnaryOperator<String> target) {
    if (toCodePoint > text.codePointCount(0, text.length())) {
      return Optional.empty();
    }
    int from = text.offsetByCodePoints(0, fromCodePoint);
    int to = text.offsetByCodePoints(from, toCodePoint - fromCodePoint);
    return Optional.of(
        new MarkdownConverter.Token(from, to, "<" + target.apply(text.substring(from, to)) + ">"));
  }
}
