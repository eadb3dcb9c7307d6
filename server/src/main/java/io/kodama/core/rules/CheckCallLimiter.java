package io.kodama.core.rules;

import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.outbound.FairShareLimiter;
import java.util.HashMap;
import java.util.Map;

/**
 * Divides the concurrent calls of {@link MessageCheck} among users, in the process and in each
 * room. The second half of either limit is reserved for users who have no call there. Thread-safe.
 */
final class CheckCallLimiter {

  /** Half of the API's default request limit. */
  private static final int MAX_CALLS = 128;

  private static final int MAX_CALLS_PER_USER = 32;
  private static final int MAX_CALLS_PER_ROOM = 32;

  private final FairShareLimiter<UserId> process =
      new FairShareLimiter<>(MAX_CALLS, MAX_CALLS_PER_USER);
  private final Map<RoomId, FairShareLimiter<UserId>> rooms = new HashMap<>();

  synchronized boolean tryAcquire(RoomId room, UserId user) {
    if (!process.tryAcquire(user)) {
      return false;
    }
    if (rooms
        .computeIfAbsent(
            room,
            _ -> new FairShareLimiter<>(MAX_CALLS_PER_ROOM, MessageCheck.MAX_CALLS_PER_SENDER))
        .tryAcquire(user)) {
      return true;
    }
    process.release(user);
    return false;
  }

  synchronized void release(RoomId room, UserId user) {
    process.release(user);
    rooms.computeIfPresent(
        room,
        (_, calls) -> {
          calls.release(user);
          return calls.isIdle() ? null : calls;
        });
  }
}
