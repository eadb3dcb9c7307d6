package io.kodama.core.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageExtras.Call;
import io.kodama.model.MessageExtras.Confirmations;
import io.kodama.model.MessageExtras.Forwarded;
import io.kodama.model.MessageExtras.GroupMention;
import io.kodama.model.MessageExtras.Link;
import io.kodama.model.MessageExtras.Note;
import io.kodama.model.MessageExtras.StreamState;
import io.kodama.model.Poll;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.Json;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The stored form of {@link MessageExtras}. Names and positions may be added but never changed. */
public final class MessageExtrasJson {
  private MessageExtrasJson() {}

  /** Returns null for empty extras. */
  public static @Nullable String write(MessageExtras extras) {
    if (extras.isEmpty()) {
      return null;
    }
    ObjectNode json = Json.JSON.createObjectNode();
    for (GroupMention mention : extras.groupMentions()) {
      json.withArrayProperty("groups")
          .addArray()
          .add(mention.from())
          .add(mention.to())
          .add(mention.groupId());
    }
    if (extras.poll() != null) {
      write(json.putObject("poll"), extras.poll());
    }
    if (extras.confirmations() != null) {
      json.put("confirmations", extras.confirmations().count());
    }
    if (extras.forwarded() != null) {
      write(json.putObject("forwarded"), extras.forwarded());
    }
    for (Link link : extras.links()) {
      json.withArrayProperty("links")
          .addArray()
          .add(link.url())
          .add(link.title())
          .add(link.description())
          .add(link.site())
          .add(link.imageUrl());
    }
    if (extras.linksRemoved()) {
      json.put("links_removed", true);
    }
    if (extras.call() != null) {
      write(json.putObject("call"), extras.call());
    }
    if (extras.streaming()) {
      json.put("streaming", true);
    }
    if (extras.stream() instanceof StreamState.Ended(long rev, boolean interrupted)) {
      json.put("stream_end", rev).put("interrupted", interrupted);
    }
    if (extras.source() != null) {
      json.put("source", extras.source());
    }
    if (extras.blocks() != null) {
      json.put("blocks", extras.blocks());
    }
    if (extras.data() != null) {
      json.put("data", extras.data());
    }
    if (extras.request() != null) {
      MessageRequestJson.write(json.putObject("request"), extras.request());
    }
    if (extras.note() instanceof Note(var editor, boolean coedited)) {
      json.putObject("note")
          .put("editor", editor == null ? null : editor.value())
          .put("coedited", coedited);
    }
    return json.toString();
  }

  private static void write(ObjectNode json, Call call) {
    json.put("seconds", call.durationSeconds()).put("missed", call.missed());
    call.userIds().forEach(user -> json.withArrayProperty("users").add(user.value()));
  }

  private static void write(ObjectNode json, Poll poll) {
    json.put("multiple", poll.multiple())
        .put("anonymous", poll.anonymous())
        .put("closed", poll.closed());
    for (Poll.Option option : poll.options()) {
      ArrayNode voters =
          json.withArrayProperty("options")
              .addArray()
              .add(option.text())
              .add(option.count())
              .addArray();
      option.userIds().forEach(user -> voters.add(user.value()));
    }
  }

  private static void write(ObjectNode json, Forwarded forwarded) {
    json.put("at", forwarded.timestamp().toEpochMilli())
        .put("content", forwarded.content())
        .put("user", forwarded.userId() == null ? null : forwarded.userId().value())
        .put("room", forwarded.roomId() == null ? null : forwarded.roomId().value())
        .put("seq", forwarded.seq());
    for (Attachment file : forwarded.files()) {
      Attachment.Dimensions shape = file.shape();
      ArrayNode previews =
          json.withArrayProperty("files")
              .addArray()
              .add(file.fileId().value())
              .add(file.name())
              .add(file.contentType())
              .add(file.size())
              .add(shape == null ? 0 : shape.width())
              .add(shape == null ? 0 : shape.height())
              .add(file.durationMs())
              .addArray();
      file.previews().forEach(previews::add);
    }
  }

  public static MessageExtras read(@Nullable String text) {
    if (text == null) {
      return MessageExtras.NONE;
    }
    JsonNode json = parse(text);
    return new MessageExtras(
        json.path("groups").valueStream().map(MessageExtrasJson::groupMention).toList(),
        json.has("poll") ? poll(json.path("poll")) : null,
        json.has("confirmations")
            ? new Confirmations(json.path("confirmations").longValue(), null)
            : null,
        json.has("forwarded") ? forwarded(json.path("forwarded")) : null,
        json.path("links").valueStream().map(MessageExtrasJson::link).toList(),
        json.path("links_removed").booleanValue(),
        json.has("call") ? call(json.path("call")) : null,
        stream(json),
        json.path("source").textValue(),
        json.path("blocks").textValue(),
        json.path("data").textValue(),
        json.has("request") ? MessageRequestJson.read(json.path("request")) : null,
        json.has("note") ? note(json.path("note")) : null);
  }

  /** Returns empty if reading would drop a value, at any depth, that a later release wrote. */
  public static Optional<MessageExtras> readCompletely(String text) {
    MessageExtras extras = read(text);
    String known = Objects.requireNonNullElse(write(extras), "{}");
    return known.equals(text) || covers(parse(known), parse(text))
        ? Optional.of(extras)
        : Optional.empty();
  }

  private static boolean covers(JsonNode known, JsonNode given) {
    if (given.isObject()) {
      return known.isObject()
          && given
              .propertyStream()
              .allMatch(field -> covers(known.path(field.getKey()), field.getValue()));
    }
    return given.isArray()
        ? IntStream.range(0, given.size()).allMatch(i -> covers(known.path(i), given.get(i)))
        : given.isNull() || given.equals(known);
  }

  private static JsonNode parse(String text) {
    try {
      return Json.JSON.readTree(text);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("The stored extras of a message are not valid JSON", e);
    }
  }

  private static @Nullable StreamState stream(JsonNode json) {
    if (json.has("stream_end")) {
      return new StreamState.Ended(
          json.path("stream_end").longValue(), json.path("interrupted").booleanValue());
    }
    return json.has("streaming") ? new StreamState.Open() : null;
  }

  private static Note note(JsonNode json) {
    return new Note(
        json.hasNonNull("editor") ? new UserId(json.path("editor").longValue()) : null,
        json.path("coedited").booleanValue());
  }

  private static GroupMention groupMention(JsonNode json) {
    return new GroupMention(
        json.path(0).intValue(), json.path(1).intValue(), json.path(2).longValue());
  }

  private static Poll poll(JsonNode json) {
    return new Poll(
        json.path("options").valueStream().map(MessageExtrasJson::option).toList(),
        json.path("multiple").booleanValue(),
        json.path("anonymous").booleanValue(),
        json.path("closed").booleanValue());
  }

  private static Poll.Option option(JsonNode json) {
    return new Poll.Option(
        json.path(0).asText(), json.path(1).longValue(), users(json.path(2)), null);
  }

  private static Call call(JsonNode json) {
    return new Call(
        json.path("seconds").longValue(),
        users(json.path("users")),
        json.path("missed").booleanValue());
  }

  private static List<UserId> users(JsonNode json) {
    return json.valueStream().map(id -> new UserId(id.longValue())).toList();
  }

  private static Forwarded forwarded(JsonNode json) {
    return new Forwarded(
        Instant.ofEpochMilli(json.path("at").longValue()),
        json.path("content").asText(),
        json.path("files").valueStream().map(MessageExtrasJson::file).toList(),
        json.hasNonNull("user") ? new UserId(json.path("user").longValue()) : null,
        json.hasNonNull("room") ? new RoomId(json.path("room").longValue()) : null,
        json.hasNonNull("seq") ? json.path("seq").longValue() : null);
  }

  private static Attachment file(JsonNode json) {
    int width = json.path(4).intValue();
    return new Attachment(
        new FileId(json.path(0).longValue()),
        json.path(1).asText(),
        json.path(2).asText(),
        json.path(3).longValue(),
        width == 0 ? null : new Attachment.Dimensions(width, json.path(5).intValue()),
        json.hasNonNull(6) ? json.path(6).longValue() : null,
        json.path(7).valueStream().map(JsonNode::intValue).toList());
  }

  private static Link link(JsonNode json) {
    return new Link(
        json.path(0).asText(),
        json.path(1).textValue(),
        json.path(2).textValue(),
        json.path(3).textValue(),
        json.path(4).textValue());
  }
}
