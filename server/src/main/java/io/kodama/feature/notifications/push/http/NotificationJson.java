package io.kodama.feature.notifications.push.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import io.kodama.feature.notifications.push.Notification;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Writes bodies of calls, and what all of them say of a notification. */
public final class NotificationJson {

  /** An emoji takes four bytes; escaped it would take twelve of the 4,096 that services bear. */
  private static final JsonFactory JSON =
      JsonFactory.builder().enable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8).build();

  private NotificationJson() {}

  /** Writes into the one object that a body is. */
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
      throw new UncheckedIOException("written into memory", e);
    }
    return out.toByteArray();
  }

  /** Room, message and count; texts, as some services want nothing else. */
  public static void writeFacts(JsonGenerator json, Notification notification) throws IOException {
    json.writeStringField("room_id", notification.roomId().toString());
    json.writeStringField("seq", Long.toString(notification.seq()));
    json.writeStringField("count", Integer.toString(notification.count()));
    Long threadSeq = notification.threadSeq();
    if (threadSeq != null) {
      json.writeStringField("thread_seq", threadSeq.toString());
    }
  }
}
