package io.kodama.core.rules;

import io.kodama.core.store.RoomStore.RoomUser;
import io.kodama.model.MessageKey;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers each member's last message in rooms with slow mode. When it is full, the member who
 * posted longest ago is forgotten and may post early once. Thread-safe and non-blocking.
 */
public final class SlowModeTracker {
  public static final Duration MAX_INTERVAL = Duration.ofHours(6);
  static final int CAPACITY = 100_000;

  public record Post(MessageKey message, Instant acceptedAt) {
    private RoomUser member() {
      return new RoomUser(message.roomId(), message.userId());
    }
  }

  private final LinkedHashMap<RoomUser, Post> posts = new LinkedHashMap<>();

  /**
   * Records a message unless it follows the member's last one too soon. A retry of the last one
   * passes and does not restart the interval.
   *
   * @return null if the message may be sent, or else the time until it may
   */
  public synchronized @Nullable Duration tryAcquire(Post post, Duration interval) {
    Post last = posts.get(post.member());
    if (last != null && !last.message().equals(post.message())) {
      Duration elapsed = Duration.between(last.acceptedAt(), post.acceptedAt());
      if (elapsed.compareTo(interval) < 0) {
        // Another node's clock may be ahead.
        return elapsed.isNegative() ? interval : interval.minus(elapsed);
      }
    }
    record(post);
    return null;
  }

  /** Returns when the member may send again, or null if the member may send now. */
  public synchronized @Nullable Instant findWaitEnd(
      RoomUser member, Duration interval, Instant now) {
    Post last = posts.get(member);
    Instant end = last == null ? now : last.acceptedAt().plus(interval);
    return end.isAfter(now) ? end : null;
  }

  /** Undoes {@link #tryAcquire} for a message that was not accepted. */
  public synchronized void release(Post post) {
    posts.remove(post.member(), post);
  }

  /** Records a message that any node has accepted. */
  public synchronized void record(Post post) {
    Post last = posts.get(post.member());
    if (last == null
        || (!last.message().equals(post.message())
            && last.acceptedAt().isBefore(post.acceptedAt()))) {
      posts.putLast(post.member(), post);
    }
    if (posts.size() > CAPACITY
        || posts
            .firstEntry()
            .getValue()
            .acceptedAt()
            .isBefore(post.acceptedAt().minus(MAX_INTERVAL))) {
      posts.pollFirstEntry();
    }
  }
}
