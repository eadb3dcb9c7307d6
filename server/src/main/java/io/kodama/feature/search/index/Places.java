package io.kodama.feature.search.index;

import io.kodama.model.RoomId;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How far an index is in each room: up to which message, and up to which change of messages. One
 * thread.
 */
public final class Places {

  private static final int BYTES = 3 * Long.BYTES;

  /** Up to where everything is in the index. */
  public record Place(long seq, long rev) {}

  private final Map<RoomId, Place> rooms = new HashMap<>();

  public @Nullable Place of(RoomId room) {
    return rooms.get(room);
  }

  public void put(RoomId room, Place place) {
    rooms.put(room, place);
  }

  public void remove(RoomId room) {
    rooms.remove(room);
  }

  public Set<RoomId> rooms() {
    return new HashSet<>(rooms.keySet());
  }

  /** As text, for those who keep it. */
  public String write() {
    ByteBuffer bytes = ByteBuffer.allocate(rooms.size() * BYTES);
    rooms.forEach(
        (room, place) -> bytes.putLong(room.value()).putLong(place.seq()).putLong(place.rev()));
    return Base64.getEncoder().encodeToString(bytes.array());
  }

  /**
   * @param text of {@link #write}; empty: no room
   */
  public static Places read(String text) {
    Places places = new Places();
    ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(text));
    while (bytes.remaining() >= BYTES) {
      places.put(new RoomId(bytes.getLong()), new Place(bytes.getLong(), bytes.getLong()));
    }
    return places;
  }
}
