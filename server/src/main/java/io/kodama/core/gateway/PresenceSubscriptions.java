package io.kodama.core.gateway;

import io.kodama.core.presence.Presence;
import io.kodama.core.presence.Presence.Status;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.core.protocol.ServerFrames.ErrorSubject;
import io.kodama.model.UserId;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The presence subscriptions of this gateway, by watched user. The gateway watches a user
 * cluster-wide while at least one local connection does.
 */
final class PresenceSubscriptions {

  private static final Duration RETRY_AFTER = Duration.ofSeconds(2);

  private final Presence presence;
  private final Map<UserId, Set<PresenceSubscription>> watchers = new ConcurrentHashMap<>();

  PresenceSubscriptions(Presence presence) {
    this.presence = presence;
  }

  /** Must be called once, before the first subscription. */
  void open() {
    presence.onChange(this::onChange);
  }

  /** Replaces a connection's subscription. Runs on the connection's event loop. */
  PresenceSubscription replace(
      GatewayConnection connection,
      @Nullable PresenceSubscription previous,
      Collection<UserId> users) {
    PresenceSubscription watch = new PresenceSubscription(connection, new LinkedHashSet<>(users));
    for (UserId user : watch.users()) {
      watchers.compute(
          user,
          (id, known) -> {
            Set<PresenceSubscription> all = known == null ? ConcurrentHashMap.newKeySet(2) : known;
            all.add(watch);
            return all;
          });
    }
    if (previous != null) {
      cancel(previous);
    }
    presence
        .watch(watch.users())
        .handle((done, failure) -> null)
        .thenCompose(done -> presence.statuses(watch.users()))
        .whenComplete(
            (statuses, failure) ->
                connection
                    .shard()
                    .execute(
                        () -> {
                          if (failure == null) {
                            watch.sendInitial(statuses);
                          } else {
                            connection.sendError(
                                ErrorCode.BUSY,
                                "Presence is temporarily unavailable. Try again later.",
                                ErrorSubject.NONE,
                                RETRY_AFTER);
                          }
                        }));
    return watch;
  }

  /** Runs on the connection's event loop. */
  void cancel(PresenceSubscription watch) {
    watch.cancel();
    for (UserId user : watch.users()) {
      watchers.computeIfPresent(
          user,
          (id, known) -> {
            known.remove(watch);
            if (!known.isEmpty()) {
              return known;
            }
            presence.unwatch(List.of(id));
            return null;
          });
    }
  }

  /** Runs on the presence adapter's thread. */
  private void onChange(Status status) {
    for (PresenceSubscription watch : watchers.getOrDefault(status.userId(), Set.of())) {
      watch.connection().shard().execute(() -> watch.onChange(status));
    }
  }
}
