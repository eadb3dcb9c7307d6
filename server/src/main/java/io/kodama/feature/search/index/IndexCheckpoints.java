package io.kodama.feature.search.index;

import io.kodama.core.store.MessagePosition;
import io.kodama.model.RoomId;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The indexing progress of each room: the last indexed message and the last indexed change. Not
 * thread-safe.
 */
public final class IndexCheckpoints {

  private static final String ROOMS_KEY = "places";
  private static final String FILE_QUEUE_KEY = "file_queue";
  private static final int ENTRY_BYTES = 3 * Long.BYTES;

  /** The position up to which a room is fully indexed. */
  public record Checkpoint(long seq, long rev) {}

  private final Map<RoomId, Checkpoint> rooms = new HashMap<>();
  private final SequencedSet<MessagePosition> fileQueue = new LinkedHashSet<>();
  private long epoch;
  private long fileTextNumber;

  /** Returns the database epoch of the checkpoints, or 0 if it is unknown. */
  public long epoch() {
    return epoch;
  }

  public void setEpoch(long newEpoch) {
    epoch = newEpoch;
  }

  /** Returns the number up to which the texts of files are indexed or queued. */
  public long fileTextNumber() {
    return fileTextNumber;
  }

  public void setFileTextNumber(long number) {
    fileTextNumber = number;
  }

  /** Returns the live queue of the messages whose files may not be indexed yet. */
  public SequencedSet<MessagePosition> fileQueue() {
    return fileQueue;
  }

  /** Returns whether a message has been indexed. */
  public boolean includes(MessagePosition message) {
    Checkpoint room = rooms.get(message.roomId());
    return room != null && message.seq() <= room.seq();
  }

  public @Nullable Checkpoint get(RoomId room) {
    return rooms.get(room);
  }

  public void put(RoomId room, Checkpoint checkpoint) {
    rooms.put(room, checkpoint);
  }

  public void remove(RoomId room) {
    rooms.remove(room);
  }

  public Set<RoomId> rooms() {
    return new HashSet<>(rooms.keySet());
  }

  /** Encodes the checkpoints for storage with a commit. */
  public Map<String, String> encode() {
    ByteBuffer bytes = ByteBuffer.allocate(rooms.size() * ENTRY_BYTES + 2 * Long.BYTES);
    rooms.forEach(
        (room, checkpoint) ->
            bytes.putLong(room.value()).putLong(checkpoint.seq()).putLong(checkpoint.rev()));
    bytes.putLong(epoch).putLong(fileTextNumber);
    ByteBuffer queue = ByteBuffer.allocate(fileQueue.size() * 2 * Long.BYTES);
    fileQueue.forEach(message -> queue.putLong(message.roomId().value()).putLong(message.seq()));
    Base64.Encoder base64 = Base64.getEncoder();
    return Map.of(
        ROOMS_KEY, base64.encodeToString(bytes.array()),
        FILE_QUEUE_KEY, base64.encodeToString(queue.array()));
  }

  /**
   * Decodes checkpoints.
   *
   * @param stored the result of {@link #encode}; empty for no rooms
   */
  public static IndexCheckpoints decode(Map<String, String> stored) {
    IndexCheckpoints checkpoints = new IndexCheckpoints();
    ByteBuffer bytes =
        ByteBuffer.wrap(Base64.getDecoder().decode(stored.getOrDefault(ROOMS_KEY, "")));
    while (bytes.remaining() >= ENTRY_BYTES) {
      checkpoints.put(
          new RoomId(bytes.getLong()), new Checkpoint(bytes.getLong(), bytes.getLong()));
    }
    checkpoints.epoch = bytes.hasRemaining() ? bytes.getLong() : 0;
    checkpoints.fileTextNumber = bytes.hasRemaining() ? bytes.getLong() : 0;
    ByteBuffer queue =
        ByteBuffer.wrap(Base64.getDecoder().decode(stored.getOrDefault(FILE_QUEUE_KEY, "")));
    while (queue.hasRemaining()) {
      checkpoints.fileQueue.add(new MessagePosition(new RoomId(queue.getLong()), queue.getLong()));
    }
    return checkpoints;
  }
}
