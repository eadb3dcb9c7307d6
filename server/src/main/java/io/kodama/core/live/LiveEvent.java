package io.kodama.core.live;

import io.kodama.model.RoomId;
import org.jspecify.annotations.Nullable;

/**
 * An event as everybody gets it.
 *
 * @param from the connection that it came from; null for the backend
 * @param dataBytes length of its data; 0 when it takes away what was kept
 * @param frame the UTF-8 of one JSON object without line feeds, shared and not to be changed
 * @param missed the number of dropped events that the frame reports; 0 if it reports none
 */
@SuppressWarnings("ArrayRecordComponent") // events are handed on, never compared
public record LiveEvent(
    RoomId roomId,
    String name,
    Keep keep,
    @Nullable String from,
    int dataBytes,
    byte[] frame,
    long missed) {

  public LiveEvent(
      RoomId roomId, String name, Keep keep, @Nullable String from, int dataBytes, byte[] frame) {
    this(roomId, name, keep, from, dataBytes, frame, 0);
  }

  /** The value of a room that an event is the newest of; {@code from} only where each has one. */
  public record Key(RoomId roomId, String name, @Nullable String from) {}

  /** Whether it takes away what was kept. */
  public boolean isGone() {
    return dataBytes == 0;
  }

  public Key key() {
    return new Key(roomId, name, keep == Keep.HERE ? from : null);
  }

  /** Returns this event with a frame that reports {@code count} dropped events. */
  public LiveEvent with(byte[] newFrame, long count) {
    return new LiveEvent(roomId, name, keep, from, dataBytes, newFrame, count);
  }
}
