package io.kodama.core.presence;

import io.kodama.model.UserId;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Finds the users that {@code @here} mentions. Thread-safe and blocking. */
@FunctionalInterface
public interface OnlineFilter {
  /** For a process without presence. */
  OnlineFilter NONE = _ -> Set.of();

  /** Short, because the caller holds room locks. */
  Duration TIMEOUT = Duration.ofSeconds(1);

  /** Returns the given users that are online, or none while presence is unavailable. */
  Set<UserId> filterOnline(Collection<UserId> users);

  static OnlineFilter of(Presence presence, Duration timeout) {
    return users ->
        presence
            .statuses(users)
            .exceptionally(_ -> List.of())
            .toCompletableFuture()
            .completeOnTimeout(List.of(), timeout.toMillis(), TimeUnit.MILLISECONDS)
            .join()
            .stream()
            .filter(Presence.Status::online)
            .map(Presence.Status::userId)
            .collect(Collectors.toSet());
  }
}
