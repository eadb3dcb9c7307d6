package io.kodama.core.live;

import io.kodama.model.EventName;
import io.kodama.model.RoomId;
import org.jspecify.annotations.Nullable;

/**
 * A live event as delivered to subscribers.
 *
 * @param from the publishing connection; null for the backend
 * @param dataBytes the length of its data; 0 if it removes a retained value
 * @param frame one JSON object in UTF-8 without line feeds; shared, and must not be modified
 * @param missed the number of dropped events that the frame reports; 0 if it reports none
 */
@SuppressWarnings("ArrayRecordComponent") // events are never compared
public record LiveEvent(
    RoomId roomId,
    String name,
    RetainMode keep,
    @Nullable String from,
    int dataBytes,
    byte[] frame,
    long missed) {

  public LiveEvent(
      RoomId roomId,
      String name,
      RetainMode keep,
      @Nullable String from,
      int dataBytes,
      byte[] frame) {
    this(roomId, name, keep, from, dataBytes, frame, 0);
  }

  /** Identifies a retained value. {@code from} is set only for per-connection values. */
  public record Key(RoomId roomId, String name, @Nullable String from) {}

  /** Returns true if this event removes a retained value. */
  public boolean isRemoval() {
    return dataBytes == 0;
  }

  /** Returns true if watchers who are not members must not receive it. It is never retained. */
  public boolean isForMembers() {
    return EventName.isForMembers(name);
  }

  public Key key() {
    return new Key(roomId, name, keep == RetainMode.HERE ? from : null);
  }

  /** Returns this event with a frame that reports {@code count} dropped events. */
  public LiveEvent withMissed(byte[] newFrame, long count) {
    return new LiveEvent(roomId, name, keep, from, dataBytes, newFrame, count);
  }
}
