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
 * The indexing progress of each room: the last indexed message and the last indexed change. Not
 * thread-safe.
 */
public final class Places {

  private static final int BYTES = 3 * Long.BYTES;

  /** The position up to which a room is fully indexed. */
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

  /** Encodes the checkpoints as text for storage. */
  public String write() {
    ByteBuffer bytes = ByteBuffer.allocate(rooms.size() * BYTES);
    rooms.forEach(
        (room, place) -> bytes.putLong(room.value()).putLong(place.seq()).putLong(place.rev()));
    return Base64.getEncoder().encodeToString(bytes.array());
  }

  /**
   * Decodes checkpoints.
   *
   * @param text the result of {@link #write}; empty for no rooms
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
