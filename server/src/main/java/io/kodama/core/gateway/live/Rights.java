package io.kodama.core.gateway.live;

import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.LiveTerms;
import io.kodama.core.store.RoomStore.Visit;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.Combiner;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Checks who may subscribe to and publish live events in a room. A result is valid for a few
 * seconds, or until the room changes. Methods that query the store block.
 */
public final class Rights {

  private static final long LIFE_NANOS = Duration.ofSeconds(10).toNanos();
  private static final int AT_ONCE = 500;

  /** The outcome of a permission check. */
  enum Right {
    YES,
    /** The user can see the room, but the action is not allowed. */
    NOT_ALLOWED,
    /** The room does not exist or is hidden from the user. */
    NOT_FOUND
  }

  /**
   * A timestamped permission.
   *
   * @param sinceNanos when the query started
   */
  record Answer(Right right, long sinceNanos) {}

  /**
   * Combines concurrent queries, so that thousands of publishers that each check every few seconds
   * cost only a few statements.
   */
  private final Combiner<Visit, Optional<LiveTerms>> store;

  /** The time of the last change of each recently changed room. */
  private final Map<RoomId, Long> changed = new ConcurrentHashMap<>();

  Rights(RoomStore rooms) {
    this.store = new Combiner<>(AT_ONCE, _ -> 1, rooms::liveTerms);
  }

  void changed(RoomId room) {
    changed.put(room, System.nanoTime());
  }

  /** Evicts changes that are older than any valid result. */
  void sweep() {
    long now = System.nanoTime();
    changed.values().removeIf(at -> now - at > 2 * LIFE_NANOS);
  }

  boolean isGood(RoomId room, Answer answer) {
    Long change = changed.get(room);
    return System.nanoTime() - answer.sinceNanos() < LIFE_NANOS
        && (change == null || change - answer.sinceNanos() < 0);
  }

  /** Checks whether a non-member may subscribe to a room. */
  Answer toWatch(RoomId room, UserId user) throws InterruptedException {
    return ask(room, user, terms -> isOpen(terms) ? Right.YES : Right.NOT_FOUND);
  }

  Answer toPublish(RoomId room, UserId user) throws InterruptedException {
    return ask(room, user, Rights::toPublish);
  }

  private Answer ask(RoomId room, UserId user, Function<LiveTerms, Right> rule)
      throws InterruptedException {
    long now = System.nanoTime();
    return new Answer(store.ask(new Visit(room, user)).map(rule).orElse(Right.NOT_FOUND), now);
  }

  private static boolean isOpen(LiveTerms terms) {
    return terms.type() == RoomType.CHANNEL;
  }

  private static Right toPublish(LiveTerms terms) {
    if (terms.role() == null) {
      return isOpen(terms) ? Right.NOT_ALLOWED : Right.NOT_FOUND;
    }
    boolean may =
        switch (terms.from()) {
          case MEMBERS -> true;
          case ADMINS -> terms.role() != Role.MEMBER;
          case BACKEND -> false;
        };
    return may && !terms.archived() ? Right.YES : Right.NOT_ALLOWED;
  }
}
