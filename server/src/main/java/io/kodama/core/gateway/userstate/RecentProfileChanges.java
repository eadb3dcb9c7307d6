package io.kodama.core.gateway.userstate;

import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.model.UserId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The profiles that changed most recently. A connection that starts to watch a user receives the
 * change that it missed from here, without a query. Thread-safe.
 */
final class RecentProfileChanges {

  /** A few megabytes. */
  static final int DEFAULT_CAPACITY = 20_000;

  private record Change(long version, UserProfile profile) {}

  private final int capacity;
  private final LinkedHashMap<UserId, Change> changes = new LinkedHashMap<>();
  private volatile long version;
  private long evictedVersion;

  RecentProfileChanges(int capacity) {
    this.capacity = capacity;
  }

  /** Returns the number of batches added so far. */
  long version() {
    return version;
  }

  /** Call it before the profiles are sent to their watchers. */
  synchronized void add(List<UserProfile> profiles) {
    long next = version + 1;
    profiles.forEach(one -> changes.putLast(one.user().userId(), new Change(next, one)));
    while (changes.size() > capacity) {
      evictedVersion = Objects.requireNonNull(changes.pollFirstEntry()).getValue().version();
    }
    version = next;
  }

  /**
   * Returns the profiles of the matching users that changed after a version, or null if that is no
   * longer known.
   */
  synchronized @Nullable List<UserProfile> findAfter(
      long after, List<UserId> users, Predicate<UserId> filter) {
    if (after < evictedVersion) {
      return null;
    }
    return users.stream()
        .map(changes::get)
        .filter(change -> change != null && change.version() > after)
        .map(Change::profile)
        .filter(profile -> filter.test(profile.user().userId()))
        .distinct()
        .toList();
  }
}
