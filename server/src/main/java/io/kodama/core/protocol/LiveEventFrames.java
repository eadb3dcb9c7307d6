package io.kodama.core.protocol;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.RetainMode;
import io.kodama.model.EventName;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Encodes live event frames, which all subscribers share. */
public final class LiveEventFrames {

  private static final JsonFactory JSON = new JsonFactory();
  private static final byte[] NULL = {'n', 'u', 'l', 'l'};

  private LiveEventFrames() {}

  /**
   * Encodes a published event.
   *
   * @param data one JSON value without line feeds; {@code null} removes the retained value
   * @param userId null for the backend
   * @param from the publishing connection; null for the backend
   */
  public static LiveEvent event(
      RoomId room,
      String name,
      byte[] data,
      RetainMode keep,
      @Nullable UserId userId,
      @Nullable String from,
      Instant now) {
    byte[] frame =
        frame(
            json -> {
              begin(json, room, name, data);
              if (keep != RetainMode.NO) {
                json.writeStringField("keep", keep.wire());
              }
              if (userId != null) {
                json.writeStringField("user_id", userId.toString());
              }
              if (from != null) {
                json.writeStringField("from", from);
              }
              json.writeStringField("timestamp", Timestamps.format(now));
            });
    return new LiveEvent(room, name, keep, from, isNull(data) ? 0 : data.length, frame);
  }

  /**
   * Encodes the removal of a retained value that no client removed explicitly.
   *
   * @param userId the value's owner, if known
   */
  public static LiveEvent removal(LiveEvent kept, @Nullable UserId userId, Instant now) {
    return event(kept.roomId(), kept.name(), NULL, kept.keep(), userId, kept.from(), now);
  }

  /** Encodes the number of connections that subscribe to a room. */
  public static LiveEvent watchers(RoomId room, int count) {
    byte[] data = Integer.toString(count).getBytes(StandardCharsets.US_ASCII);
    byte[] frame = frame(json -> begin(json, room, EventName.WATCHERS, data));
    // Marked as retained so that a slow client receives only the newest count.
    return new LiveEvent(room, EventName.WATCHERS, RetainMode.LAST, null, data.length, frame);
  }

  /** Returns a copy of the frame that also reports how many earlier events were dropped. */
  public static byte[] withMissed(byte[] frame, long count) {
    return replaceEnd(frame, 1, count);
  }

  /** Adds to the number of dropped events that an event reports. */
  public static LiveEvent addMissed(LiveEvent event, long count) {
    int end = event.missed() == 0 ? 1 : missedField(event.missed()).length;
    long total = event.missed() + count;
    return event.withMissed(replaceEnd(event.frame(), end, total), total);
  }

  private static byte[] replaceEnd(byte[] frame, int oldEndBytes, long missed) {
    byte[] end = missedField(missed);
    int kept = frame.length - oldEndBytes;
    byte[] result = Arrays.copyOf(frame, kept + end.length);
    System.arraycopy(end, 0, result, kept, end.length);
    return result;
  }

  private static byte[] missedField(long count) {
    return (",\"missed\":" + count + "}").getBytes(StandardCharsets.US_ASCII);
  }

  /** Returns true if the value is JSON {@code null}. */
  public static boolean isNull(byte[] data) {
    return Arrays.equals(data, NULL);
  }

  private interface Body {
    void write(JsonGenerator json) throws IOException;
  }

  private static void begin(JsonGenerator json, RoomId room, String name, byte[] data)
      throws IOException {
    json.writeStringField("type", "event");
    json.writeStringField("room_id", room.toString());
    json.writeStringField("name", name);
    json.writeFieldName("data");
    json.writeRawValue(new String(data, StandardCharsets.UTF_8));
  }

  private static byte[] frame(Body body) {
    try (ByteArrayBuilder bytes = new ByteArrayBuilder(256)) {
      try (JsonGenerator json = JSON.createGenerator(bytes)) {
        json.writeStartObject();
        body.write(json);
        json.writeEndObject();
      }
      return bytes.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException("failed to encode a frame", e);
    }
  }
}
