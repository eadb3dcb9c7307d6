package io.kodama.feature.notifications.push.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import io.kodama.feature.notifications.push.PushNotification;
import io.kodama.model.RoomId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;

/** Writes push request bodies and the notification fields that all of them share. */
public final class NotificationJson {

  /**
   * An emoji takes four bytes in UTF-8. Escaped, it would take twelve of the 4,096 that services
   * allow.
   */
  private static final JsonFactory JSON =
      JsonFactory.builder().enable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8).build();

  private NotificationJson() {}

  /** Writes the fields of the body's top-level object. */
  @FunctionalInterface
  public interface Fields {
    void write(JsonGenerator json) throws IOException;
  }

  public static byte[] object(Fields fields) {
    ByteArrayOutputStream out = new ByteArrayOutputStream(512);
    try (JsonGenerator json = JSON.createGenerator(out)) {
      json.writeStartObject();
      fields.write(json);
      json.writeEndObject();
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to write to an in-memory buffer", e);
    }
    return out.toByteArray();
  }

  /**
   * Writes the room, sequence number and count as strings, because some services accept no other
   * type.
   */
  public static void writeCommonFields(JsonGenerator json, PushNotification notification)
      throws IOException {
    switch (notification.cause()) {
      case PushNotification.Cause.NewMessages _ -> {}
      case PushNotification.Cause.Reminder _ -> json.writeStringField("kind", "reminder");
      case PushNotification.Cause.Test _ -> json.writeStringField("kind", "test");
      case PushNotification.Cause.Ring(long callId) -> {
        json.writeStringField("kind", "call");
        json.writeStringField("call_id", Long.toString(callId));
      }
      case PushNotification.Cause.RingStop stop -> {
        json.writeStringField("kind", "call_stop");
        json.writeStringField("call_id", Long.toString(stop.callId()));
        json.writeStringField("reason", stop.reason().name().toLowerCase(Locale.ROOT));
      }
    }
    RoomId room = notification.roomId();
    if (room == null) {
      return;
    }
    json.writeStringField("room_id", room.toString());
    json.writeStringField("seq", Long.toString(notification.seq()));
    json.writeStringField("count", Integer.toString(notification.count()));
    Long threadSeq = notification.threadSeq();
    if (threadSeq != null) {
      json.writeStringField("thread_seq", threadSeq.toString());
    }
  }
}
