package io.kodama.core.gateway.coalesce;

import io.kodama.core.protocol.MessagePageLimit;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The recent changes of a room, merged into the latest state of each message. One backlog serves
 * all connections of an event loop, at whatever revision they are. Confined to that loop.
 */
public final class ChangeBacklog {

  /** The frame is sent to many connections and must fit into each write queue. */
  private static final int MAX_BYTES = 32 * 1024;

  private final RoomId room;
  private final long afterRev;

  /** Ascending by {@code rev}. */
  private final List<Message> messages = new ArrayList<>();

  /** Encoded frames, by their {@code after_rev}. */
  private final Map<Long, byte[]> frames = new HashMap<>();

  private long rev;
  private int age;

  public ChangeBacklog(RoomId room, long afterRev) {
    this.room = room;
    this.afterRev = afterRev;
    this.rev = afterRev;
  }

  /** Returns the revision up to which the backlog has all changes. */
  public long rev() {
    return rev;
  }

  /** Advances the backlog's age by one tick, and returns it. */
  public int tick() {
    return ++age;
  }

  /** Returns whether the backlog would still fit into one frame with these changes. */
  public boolean hasSpaceFor(List<Message> changed) {
    List<Message> merged = new ArrayList<>(messages);
    merge(merged, changed);
    return MessagePageLimit.first(merged, MAX_BYTES).size() == merged.size();
  }

  /**
   * Returns whether a change may be an edit, a deletion or the end of a stream. Without the
   * message's previous state, an earlier edit counts too.
   */
  public boolean mayChangeText(Message changed) {
    Instant editedAt = changed.revision().editedAt();
    for (Message previous : messages) {
      if (previous.seq() == changed.seq()) {
        return previous.isDeleted() != changed.isDeleted()
            || !previous.content().equals(changed.content())
            || !Objects.equals(previous.revision().editedAt(), editedAt)
            || !Objects.equals(previous.extras().stream(), changed.extras().stream());
      }
    }
    return changed.isDeleted() || editedAt != null || changed.extras().stream() != null;
  }

  /**
   * Adds the changes from {@link #rev} to a new revision.
   *
   * @param changed ascending by {@code rev}
   */
  public void add(List<Message> changed, long newRev) {
    merge(messages, changed);
    rev = newRev;
    frames.clear();
  }

  private static void merge(List<Message> states, List<Message> changed) {
    changed.forEach(message -> states.removeIf(old -> old.seq() == message.seq()));
    states.addAll(changed);
  }

  /**
   * Returns the frame for a client at this revision, or null if it lacks nothing from the backlog.
   * Clients at the same revision share one array. The frame never starts earlier: it has no {@code
   * mine} flags, so it must not hide a gap in which the client missed its user's own reaction.
   */
  public byte @Nullable [] frameAfter(long clientRev) {
    if (clientRev >= rev || messages.isEmpty()) {
      return null;
    }
    return frames.computeIfAbsent(Math.max(clientRev, afterRev), this::encodeAfter);
  }

  private byte[] encodeAfter(long after) {
    List<Message> missing =
        messages.stream().filter(message -> message.revision().rev() > after).toList();
    return ServerFrames.changes(room, after, rev, missing, false);
  }
}
