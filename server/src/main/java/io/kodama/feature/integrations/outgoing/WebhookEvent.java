package io.kodama.feature.integrations.outgoing;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.kodama.core.protocol.MessageJson;
import io.kodama.core.user.ExternalIdStore;
import io.kodama.model.Message;
import io.kodama.model.Revision;
import io.kodama.model.ThreadSummary;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One event for an outgoing webhook.
 *
 * @param rev the revision of a change, or 0 for a new message
 * @param timestamp when the message was sent or changed
 */
record WebhookEvent(Message message, long rev, Instant timestamp) {

  private static final JsonFactory JSON = new JsonFactory();

  static WebhookEvent created(Message message) {
    return new WebhookEvent(message, 0, message.timestamp());
  }

  /**
   * @param changedAt empty when the store no longer has it; the latest time in the message is used
   */
  static WebhookEvent changed(Message message, long rev, Optional<Instant> changedAt) {
    Instant time = changedAt.orElseGet(() -> latestTime(message));
    return new WebhookEvent(message, rev, time.truncatedTo(ChronoUnit.MILLIS));
  }

  private static Instant latestTime(Message message) {
    Revision revision = message.revision();
    ThreadSummary replies = revision.replies();
    return Stream.of(
            revision.editedAt(), revision.pinnedAt(), replies == null ? null : replies.lastAt())
        .filter(Objects::nonNull)
        .max(Comparator.naturalOrder())
        .orElse(message.timestamp());
  }

  /** Returns the {@code webhook-id}, which is the same for each attempt. */
  String id(long webhookId) {
    return "%d-%d-%d".formatted(webhookId, message.seq(), rev);
  }

  byte[] body(ExternalIdStore.Sender sender) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (JsonGenerator json = JSON.createGenerator(out)) {
      json.writeStartObject();
      json.writeStringField("type", rev == 0 ? "message.created" : "message.changed");
      json.writeStringField("timestamp", timestamp.toString());
      if (sender.roomExternalId() != null) {
        json.writeStringField("room_external_id", sender.roomExternalId());
      }
      if (sender.userExternalId() != null) {
        json.writeStringField("user_external_id", sender.userExternalId());
      }
      json.writeFieldName("data");
      MessageJson.write(json, message);
      json.writeEndObject();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteArray();
  }
}
