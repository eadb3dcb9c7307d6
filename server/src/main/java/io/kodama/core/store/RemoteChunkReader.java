package io.kodama.core.store;

import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.ReadBudget;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;

/**
 * Reads from the external store within the {@link ReadBudget}. Cassandra can neither limit a result
 * in bytes nor omit a part of the details, so each request asks for a limited number of messages.
 */
public record RemoteChunkReader(RemoteMessageStore store, MessageFields fields) {

  /**
   * One message per 16 MiB of heap: 16 readers of the largest messages fill less than half of it.
   */
  private static final int CHUNK_SIZE =
      Math.clamp(Runtime.getRuntime().maxMemory() >> 24, 8, 1_000);

  public List<Message> readRange(RoomId room, long fromSeq, long toSeq) {
    List<Message> found = new ArrayList<>();
    for (long from = fromSeq; from <= toSeq; from += CHUNK_SIZE) {
      keep(store.readRange(room, from, Math.min(toSeq, from + CHUNK_SIZE - 1)), found);
    }
    return found;
  }

  public List<Message> readAt(Collection<MessagePosition> positions) {
    List<Message> found = new ArrayList<>();
    chunks(positions).forEach(chunk -> keep(store.readAt(chunk), found));
    return found;
  }

  /** The store reads a whole message to get its reactions. */
  public Map<MessagePosition, List<MemberReaction>> readReactions(
      Collection<MessagePosition> positions) {
    Map<MessagePosition, List<MemberReaction>> found = new HashMap<>();
    chunks(positions).forEach(chunk -> found.putAll(store.readReactions(chunk)));
    return found;
  }

  private void keep(List<Message> chunk, List<Message> found) {
    chunk.forEach(message -> found.add(ReadBudget.charge(fields.select(message), MessageSize::of)));
  }

  private static List<List<MessagePosition>> chunks(Collection<MessagePosition> positions) {
    return positions.stream().gather(Gatherers.windowFixed(CHUNK_SIZE)).toList();
  }
}
