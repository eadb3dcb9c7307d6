package io.kodama.core.gateway.live;

import io.kodama.core.rules.RoomAction;
import io.kodama.core.rules.RoomFacts;
import io.kodama.core.rules.RoomPolicy;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.LiveEventAccess;
import io.kodama.core.store.RoomStore.RoomUser;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.RequestBatcher;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Checks who may subscribe to and publish live events in a room. A result is valid for a few
 * seconds, or until the room changes. Methods that query the store block.
 */
public final class LivePermissions {

  private static final long TTL_NANOS = Duration.ofSeconds(10).toNanos();
  private static final int BATCH_SIZE = 500;

  /** The outcome of a permission check. */
  enum Access {
    YES,
    /** The user can see the room, but the action is not allowed. */
    NOT_ALLOWED,
    /** The user is banned from the channel. */
    BANNED,
    /** The room does not exist or is hidden from the user. */
    NOT_FOUND
  }

  /**
   * A timestamped permission.
   *
   * @param sinceNanos when the query started
   */
  record PermissionResult(Access access, long sinceNanos) {}

  /**
   * Combines concurrent queries, so that thousands of publishers that each check every few seconds
   * cost only a few statements.
   */
  private final RequestBatcher<RoomUser, Optional<LiveEventAccess>> store;

  /** The time of the last change of each recently changed room. */
  private final Map<RoomId, Long> changedAt = new ConcurrentHashMap<>();

  LivePermissions(RoomStore rooms) {
    this.store = new RequestBatcher<>(BATCH_SIZE, _ -> 1, rooms::findLiveEventAccess);
  }

  void invalidate(RoomId room) {
    changedAt.put(room, System.nanoTime());
  }

  /** Evicts changes that are older than any valid result. */
  void sweep() {
    long now = System.nanoTime();
    changedAt.values().removeIf(at -> now - at > 2 * TTL_NANOS);
  }

  boolean isValid(RoomId room, PermissionResult result, long now) {
    Long change = changedAt.get(room);
    return now - result.sinceNanos() < TTL_NANOS
        && (change == null || change - result.sinceNanos() < 0);
  }

  /** Checks whether a non-member may subscribe to a room. */
  PermissionResult checkSubscribe(RoomId room, UserId user) throws InterruptedException {
    return query(room, user, LivePermissions::checkSubscribe);
  }

  private static Access checkSubscribe(LiveEventAccess terms) {
    if (!isOpen(terms)) {
      return Access.NOT_FOUND;
    }
    return RoomPolicy.allows(new RoomAction.Watch(), RoomFacts.of(terms))
        ? Access.YES
        : Access.BANNED;
  }

  PermissionResult checkPublish(RoomId room, UserId user) throws InterruptedException {
    return query(room, user, LivePermissions::checkPublish);
  }

  private PermissionResult query(RoomId room, UserId user, Function<LiveEventAccess, Access> rule)
      throws InterruptedException {
    long now = System.nanoTime();
    return new PermissionResult(
        store.submit(new RoomUser(room, user)).map(rule).orElse(Access.NOT_FOUND), now);
  }

  private static boolean isOpen(LiveEventAccess terms) {
    return terms.type() == RoomType.CHANNEL;
  }

  private static Access checkPublish(LiveEventAccess terms) {
    if (terms.role() == null) {
      return isOpen(terms) ? Access.NOT_ALLOWED : Access.NOT_FOUND;
    }
    return RoomPolicy.allows(new RoomAction.PublishEvent(terms.from()), RoomFacts.of(terms))
        ? Access.YES
        : Access.NOT_ALLOWED;
  }
}
