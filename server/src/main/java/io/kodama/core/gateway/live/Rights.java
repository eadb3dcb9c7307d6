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
 * Who may watch a room and who may publish there. Answers are good for some seconds, or until
 * something about the room changes. Blocks where it asks the store.
 */
public final class Rights {

  private static final long LIFE_NANOS = Duration.ofSeconds(10).toNanos();
  private static final int AT_ONCE = 500;

  /** What somebody may do. */
  enum Right {
    YES,
    /** The room is there for them, this is not. */
    NOT_ALLOWED,
    /** To them there is no such room. */
    NOT_FOUND
  }

  /**
   * An answer.
   *
   * @param sinceNanos when it was asked for
   */
  record Answer(Right right, long sinceNanos) {}

  /** Thousands who publish each ask every few seconds: that is a few statements, not thousands. */
  private final Combiner<Visit, Optional<LiveTerms>> store;

  /** When something about a room changed, for those of the last seconds. */
  private final Map<RoomId, Long> changed = new ConcurrentHashMap<>();

  Rights(RoomStore rooms) {
    this.store = new Combiner<>(AT_ONCE, _ -> 1, rooms::liveTerms);
  }

  void changed(RoomId room) {
    changed.put(room, System.nanoTime());
  }

  /** Forgets changes that no answer is older than. */
  void sweep() {
    long now = System.nanoTime();
    changed.values().removeIf(at -> now - at > 2 * LIFE_NANOS);
  }

  boolean isGood(RoomId room, Answer answer) {
    Long change = changed.get(room);
    return System.nanoTime() - answer.sinceNanos() < LIFE_NANOS
        && (change == null || change - answer.sinceNanos() < 0);
  }

  /** Whether somebody may watch a room that they are no member of. */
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
