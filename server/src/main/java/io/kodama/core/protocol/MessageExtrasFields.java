package io.kodama.core.protocol;

import com.fasterxml.jackson.core.JsonGenerator;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageExtras.Call;
import io.kodama.model.MessageExtras.Forwarded;
import io.kodama.model.MessageExtras.GroupMention;
import io.kodama.model.MessageExtras.Link;
import io.kodama.model.MessageRequest;
import io.kodama.model.Poll;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Writes the fields of {@link MessageJson} that come from a message's extras. */
final class MessageExtrasFields {
  private MessageExtrasFields() {}

  static void write(JsonGenerator json, Message message) throws IOException {
    MessageExtras extras = message.extras();
    if (!extras.groupMentions().isEmpty()) {
      writeGroupMentions(json, extras.groupMentions());
    }
    if (extras.poll() != null) {
      writePoll(json, extras.poll());
    }
    if (extras.confirmations() != null) {
      json.writeObjectFieldStart("confirmations");
      writeCount(json, extras.confirmations().count(), extras.confirmations().mine());
      json.writeEndObject();
    }
    if (extras.forwarded() != null) {
      writeForwarded(json, extras.forwarded());
    }
    if (!extras.links().isEmpty()) {
      writeLinks(json, extras.links());
    }
    if (extras.call() != null) {
      writeCall(json, extras.call());
    }
    if (extras.blocks() != null) {
      json.writeFieldName("blocks");
      json.writeRawValue(extras.blocks());
    }
    if (extras.data() != null) {
      json.writeFieldName("data");
      json.writeRawValue(extras.data());
    }
    if (extras.request() != null) {
      writeRequest(json, extras.request(), message);
    }
    if (extras.note() != null) {
      json.writeObjectFieldStart("note");
      writeOptional(json, "editor_id", extras.note().editor());
      json.writeEndObject();
    }
    writeFlag(json, "streaming", extras.streaming());
    writeFlag(json, "interrupted", extras.interrupted());
  }

  private static void writeRequest(JsonGenerator json, MessageRequest request, Message message)
      throws IOException {
    json.writeObjectFieldStart("request");
    writeName(json, "kind", request.kind());
    writeName(json, "status", request.status());
    writeOptional(json, "requester_id", request.requesterOf(message));
    json.writeArrayFieldStart("assignees");
    for (MessageRequest.Assignee assignee : request.assignees()) {
      json.writeStartObject();
      writeOptional(json, "user_id", assignee.userId());
      writeName(json, "status", assignee.status());
      writeTime(json, "responded_at", assignee.respondedAt());
      json.writeEndObject();
    }
    json.writeEndArray();
    writeFlag(json, "needs_all", request.needsAll());
    writeOptional(json, "due_date", request.dueDate());
    writeTime(json, "due_at", request.dueAt());
    json.writeEndObject();
  }

  private static void writeName(JsonGenerator json, String name, Enum<?> value) throws IOException {
    json.writeStringField(name, value.name().toLowerCase(Locale.ROOT));
  }

  private static void writeTime(JsonGenerator json, String name, @Nullable Instant time)
      throws IOException {
    writeOptional(json, name, time == null ? null : Timestamps.format(time));
  }

  private static void writeCall(JsonGenerator json, Call call) throws IOException {
    json.writeObjectFieldStart("call");
    json.writeNumberField("duration_s", call.durationSeconds());
    MessageJson.writeUsers(json, call.userIds());
    writeFlag(json, "missed", call.missed());
    json.writeEndObject();
  }

  private static void writeGroupMentions(JsonGenerator json, List<GroupMention> mentions)
      throws IOException {
    json.writeArrayFieldStart("group_mentions");
    for (GroupMention mention : mentions) {
      json.writeStartObject();
      json.writeNumberField("from", mention.from());
      json.writeNumberField("to", mention.to());
      if (mention.groupId() == GroupMention.HERE) {
        json.writeBooleanField("here", true);
      } else {
        json.writeStringField("group_id", Long.toString(mention.groupId()));
      }
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void writePoll(JsonGenerator json, Poll poll) throws IOException {
    json.writeObjectFieldStart("poll");
    json.writeArrayFieldStart("options");
    for (Poll.Option option : poll.options()) {
      json.writeStartObject();
      json.writeStringField("text", option.text());
      writeCount(json, option.count(), option.mine());
      if (!poll.anonymous()) {
        MessageJson.writeUsers(json, option.userIds());
      }
      json.writeEndObject();
    }
    json.writeEndArray();
    writeFlag(json, "multiple", poll.multiple());
    writeFlag(json, "anonymous", poll.anonymous());
    writeFlag(json, "closed", poll.closed());
    json.writeEndObject();
  }

  private static void writeForwarded(JsonGenerator json, Forwarded forwarded) throws IOException {
    json.writeObjectFieldStart("forwarded");
    json.writeStringField("timestamp", Timestamps.format(forwarded.timestamp()));
    json.writeStringField("content", forwarded.content());
    MessageJson.writeFiles(json, forwarded.files());
    writeOptional(json, "user_id", forwarded.userId());
    writeOptional(json, "room_id", forwarded.roomId());
    if (forwarded.seq() != null) {
      json.writeNumberField("seq", forwarded.seq());
    }
    json.writeEndObject();
  }

  private static void writeLinks(JsonGenerator json, List<Link> links) throws IOException {
    json.writeArrayFieldStart("links");
    for (Link link : links) {
      json.writeStartObject();
      json.writeStringField("url", link.url());
      writeOptional(json, "title", link.title());
      writeOptional(json, "description", link.description());
      writeOptional(json, "site", link.site());
      writeOptional(json, "image_url", link.imageUrl());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void writeCount(JsonGenerator json, long count, @Nullable Boolean mine)
      throws IOException {
    json.writeNumberField("count", count);
    if (mine != null) {
      json.writeBooleanField("mine", mine);
    }
  }

  private static void writeFlag(JsonGenerator json, String name, boolean value) throws IOException {
    if (value) {
      json.writeBooleanField(name, true);
    }
  }

  private static void writeOptional(JsonGenerator json, String name, @Nullable Object value)
      throws IOException {
    if (value != null) {
      json.writeStringField(name, value.toString());
    }
  }
}
