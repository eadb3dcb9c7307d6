package io.kodama.core.gateway;

import io.kodama.core.presence.Presence;
import io.kodama.core.presence.Presence.Status;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.core.protocol.ServerFrames.Subject;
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
final class Watches {

  private static final Duration RETRY = Duration.ofSeconds(2);

  private final Presence presence;
  private final Map<UserId, Set<Watch>> watchers = new ConcurrentHashMap<>();

  Watches(Presence presence) {
    this.presence = presence;
  }

  /** Must be called once, before the first subscription. */
  void open() {
    presence.onChange(this::change);
  }

  /** Replaces a connection's subscription. Runs on the connection's event loop. */
  Watch replace(Connection connection, @Nullable Watch previous, Collection<UserId> users) {
    Watch watch = new Watch(connection, new LinkedHashSet<>(users));
    for (UserId user : watch.users()) {
      watchers.compute(
          user,
          (id, known) -> {
            Set<Watch> all = known == null ? ConcurrentHashMap.newKeySet(2) : known;
            all.add(watch);
            return all;
          });
    }
    if (previous != null) {
      end(previous);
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
                            watch.state(statuses);
                          } else {
                            connection.error(
                                ErrorCode.BUSY, "presence cannot be told now", Subject.NONE, RETRY);
                          }
                        }));
    return watch;
  }

  /** Runs on the connection's event loop. */
  void end(Watch watch) {
    watch.end();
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
  private void change(Status status) {
    for (Watch watch : watchers.getOrDefault(status.userId(), Set.of())) {
      watch.connection().shard().execute(() -> watch.change(status));
    }
  }
}
