package io.kodama.core.protocol;

import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.RetainMode;
import io.kodama.model.EventName;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Encodes live event frames, which all subscribers share. Names and session IDs are copied without
 * escaping: both are limited to ASCII letters, digits and a few safe punctuation characters.
 */
public final class LiveEventFrames {

  private static final byte[] DATA = ascii("\",\"data\":");
  private static final byte[] KEEP_NO = {};
  private static final byte[] KEEP_LAST = ascii(",\"keep\":\"last\"");
  private static final byte[] KEEP_HERE = ascii(",\"keep\":\"here\"");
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
    return new Encoder(userId, from).encode(room, name, data, keep, now);
  }

  /**
   * Encodes the events of one publisher. It reuses the encoded publisher and the last room. Not
   * thread-safe.
   */
  public static final class Encoder {
    private final @Nullable String from;
    private final byte[] publisher;
    private @Nullable RoomId lastRoom;
    private byte[] prefix = {};

    /**
     * @param userId null for the backend
     * @param from the session ID of the publishing connection; null for the backend
     */
    public Encoder(@Nullable UserId userId, @Nullable String from) {
      this.from = from;
      this.publisher =
          ascii(
              (userId == null ? "" : ",\"user_id\":\"" + userId + '"')
                  + (from == null ? "" : ",\"from\":\"" + from + '"')
                  + ",\"timestamp\":\"");
    }

    /** See {@link LiveEventFrames#event}. */
    public LiveEvent encode(RoomId room, String name, byte[] data, RetainMode keep, Instant now) {
      if (!room.equals(lastRoom)) {
        lastRoom = room;
        prefix = ascii(prefix(room));
      }
      byte[] keepField =
          switch (keep) {
            case NO -> KEEP_NO;
            case LAST -> KEEP_LAST;
            case HERE -> KEEP_HERE;
          };
      int end =
          prefix.length
              + name.length()
              + DATA.length
              + data.length
              + keepField.length
              + publisher.length
              + Timestamps.LENGTH;
      byte[] frame = new byte[end + 2];
      int at = put(prefix, frame, 0);
      for (int i = 0; i < name.length(); i++) {
        frame[at++] = (byte) name.charAt(i);
      }
      at = put(DATA, frame, at);
      at = put(data, frame, at);
      at = put(keepField, frame, at);
      Timestamps.write(now, frame, put(publisher, frame, at));
      frame[end] = '"';
      frame[end + 1] = '}';
      return new LiveEvent(room, name, keep, from, isNull(data) ? 0 : data.length, frame);
    }

    private static int put(byte[] part, byte[] frame, int at) {
      System.arraycopy(part, 0, frame, at, part.length);
      return at + part.length;
    }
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
    String data = Integer.toString(count);
    byte[] frame = ascii(prefix(room) + EventName.WATCHERS + "\",\"data\":" + data + "}");
    // Marked as retained so that a slow client receives only the newest count.
    return new LiveEvent(room, EventName.WATCHERS, RetainMode.LAST, null, data.length(), frame);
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
    return ascii(",\"missed\":" + count + "}");
  }

  /** Returns true if the value is JSON {@code null}. */
  public static boolean isNull(byte[] data) {
    return Arrays.equals(data, NULL);
  }

  /** Returns a frame up to the first character of its name. */
  private static String prefix(RoomId room) {
    return "{\"type\":\"event\",\"room_id\":\"" + room.value() + "\",\"name\":\"";
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
