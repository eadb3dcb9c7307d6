package io.kodama.core.room;

import io.kodama.model.RoomId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A member's read markers and mentions in one room.
 *
 * @param seq the room's read marker; null to leave it unchanged
 * @param threads read markers by the first message of the thread
 * @param mentions the messages that mention the member
 * @param allThreads whether {@code seq} also applies to all followed threads
 * @param allMentions whether all mentions up to {@code seq} are included
 */
public record ReadPositions(
    RoomId roomId,
    @Nullable Long seq,
    Map<Long, Long> threads,
    List<Long> mentions,
    boolean allThreads,
    boolean allMentions) {

  public boolean hasThreads() {
    return allThreads || !threads.isEmpty();
  }

  public boolean hasMentions() {
    return allMentions || !mentions.isEmpty();
  }
}
