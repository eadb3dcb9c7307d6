package io.kodama.core.gateway.rooms;

import io.kodama.model.UserId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Limits the typing indicators that a gateway forwards in one room. A large room has {@link
 * #MAX_USERS} slots, and a user keeps one for {@link #INTERVAL} after each start. The room's size
 * is looked up only when the slots do not suffice, which small rooms rarely cause. Thread-safe.
 *
 * <p>Times are values of {@link System#nanoTime}.
 */
final class TypingLimiter {

  static final int MAX_USERS = 3;

  /** Rooms with up to this many members have no limit. */
  static final int SMALL_ROOM = 100;

  /** Longer than the three seconds after which clients repeat an indicator. */
  static final Duration INTERVAL = Duration.ofSeconds(5);

  static final Duration SIZE_LIFETIME = Duration.ofMinutes(1);

  /** Further indicators are dropped while the size is looked up. */
  private static final int MAX_WAITING = 10_000;

  /** The room's side of the limiter. Its methods must not block. */
  interface Room {
    void forward(UserId user, boolean isTyping);

    /** Starts a lookup that always ends in {@link #onSize}. */
    void loadSize(TypingLimiter limiter);
  }

  private enum Size {
    UNKNOWN,
    SMALL,
    LARGE
  }

  private record Indicator(UserId user, boolean isTyping) {}

  private static final class Slot {
    @Nullable UserId user;
    boolean isTyping;
    long expiry;
  }

  private final Room room;
  private final Slot[] slots = new Slot[MAX_USERS];

  /** The users without a slot whose start was forwarded, so that their stop must be too. */
  private final Set<UserId> unslotted = new HashSet<>();

  private final List<Indicator> waiting = new ArrayList<>();
  private Size size = Size.UNKNOWN;
  private long sizeExpiry;

  TypingLimiter(Room room) {
    this.room = room;
    Arrays.setAll(slots, _ -> new Slot());
  }

  synchronized void accept(UserId user, boolean isTyping, long now) {
    if (now - sizeExpiry > 0) {
      size = Size.UNKNOWN;
    }
    if (waiting.isEmpty() && decide(user, isTyping, now)) {
      return;
    }
    if (waiting.size() < MAX_WAITING) {
      waiting.add(new Indicator(user, isTyping));
      if (waiting.size() == 1) {
        room.loadSize(this);
      }
    }
  }

  synchronized void onSize(int members, long now) {
    size = members > SMALL_ROOM ? Size.LARGE : Size.SMALL;
    sizeExpiry = now + SIZE_LIFETIME.toNanos();
    waiting.forEach(indicator -> decide(indicator.user(), indicator.isTyping(), now));
    waiting.clear();
  }

  synchronized void invalidateSize() {
    size = Size.UNKNOWN;
  }

  /** Forwards or drops an indicator. Returns false if that depends on the unknown size. */
  private boolean decide(UserId user, boolean isTyping, long now) {
    Slot slot = findSlot(user, now);
    boolean isShown = !isTyping && unslotted.remove(user);
    if (slot != null && user.equals(slot.user)) {
      slot.isTyping = isTyping;
      slot.expiry = isTyping ? now + INTERVAL.toNanos() : slot.expiry;
    } else if (slot != null && (isTyping || size == Size.UNKNOWN)) {
      assign(slot, user, isTyping, now);
    } else if (size == Size.SMALL && isTyping) {
      addUnslotted(user);
    } else if (size != Size.SMALL && !isShown) {
      return size == Size.LARGE;
    }
    room.forward(user, isTyping);
    return true;
  }

  /** Returns the user's slot, else a free or expired one, else null. */
  private @Nullable Slot findSlot(UserId user, long now) {
    Slot free = null;
    for (Slot slot : slots) {
      if (user.equals(slot.user)) {
        return slot;
      }
      if (slot.user == null || (free == null && now - slot.expiry >= 0)) {
        free = slot;
      }
    }
    return free;
  }

  private void assign(Slot slot, UserId user, boolean isTyping, long now) {
    UserId previous = slot.user;
    if (previous != null && slot.isTyping) {
      if (size == Size.LARGE) {
        room.forward(previous, false);
      } else {
        addUnslotted(previous);
      }
    }
    unslotted.remove(user);
    slot.user = user;
    slot.isTyping = isTyping;
    slot.expiry = now + INTERVAL.toNanos();
  }

  private void addUnslotted(UserId user) {
    if (unslotted.size() > SMALL_ROOM) {
      unslotted.clear(); // users who never sent a stop; clients expire their indicators
    }
    unslotted.add(user);
  }
}
