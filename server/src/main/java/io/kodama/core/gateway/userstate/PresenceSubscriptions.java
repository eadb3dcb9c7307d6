package io.kodama.core.gateway.userstate;

import io.kodama.core.presence.Presence;
import io.kodama.core.presence.Presence.Status;
import io.kodama.model.UserId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The presence subscriptions of this gateway, by watched user. The gateway watches a user
 * cluster-wide while at least one local connection does.
 */
public final class PresenceSubscriptions {

  private final Presence presence;
  private final GuestFilter guests;
  private final Map<UserId, Watchers> watchers = new ConcurrentHashMap<>();

  public PresenceSubscriptions(Presence presence, GuestFilter guests) {
    this.guests = guests;
    this.presence = presence;
  }

  /** Must be called once, before the first subscription. */
  public void open() {
    presence.onChange(this::onChange);
  }

  /** Replaces a connection's subscription. Runs on the connection's event loop. */
  public PresenceSubscription replace(
      UserConnection connection,
      @Nullable PresenceSubscription previous,
      Collection<UserId> users) {
    List<UserId> distinct = users.stream().distinct().toList();
    PresenceSubscription watch = new PresenceSubscription(connection, distinct, guests);
    for (UserId user : distinct) {
      watchers.compute(user, (_, known) -> (known == null ? new Watchers() : known).add(watch));
    }
    if (previous != null) {
      cancel(previous);
    }
    presence
        .watch(distinct)
        .handle((done, failure) -> null)
        .thenCompose(done -> presence.statuses(distinct))
        .whenComplete(
            (statuses, failure) ->
                connection
                    .shard()
                    .execute(
                        () -> {
                          if (failure == null) {
                            watch.sendInitial(statuses);
                          } else {
                            watch.sendUnavailable();
                          }
                        }));
    return watch;
  }

  /** Runs on the connection's event loop. */
  public void cancel(PresenceSubscription watch) {
    for (UserId user : watch.cancel()) {
      watchers.computeIfPresent(
          user,
          (id, known) -> {
            if (known.release()) {
              return known;
            }
            presence.unwatch(List.of(id));
            return null;
          });
    }
  }

  /** Runs on the presence adapter's thread. */
  private void onChange(Status status) {
    Watchers known = watchers.get(status.userId());
    if (known != null) {
      known.snapshot().forEach(watch -> watch.onChange(status));
    }
  }

  /**
   * The subscriptions that watch one user. A list takes a tenth of the memory of a set. Cancelled
   * subscriptions are removed when they fill half of it, which takes amortized constant time.
   */
  private static final class Watchers {
    private final List<PresenceSubscription> subscriptions = new ArrayList<>(1);
    private int active;

    synchronized Watchers add(PresenceSubscription subscription) {
      subscriptions.add(subscription);
      active++;
      return this;
    }

    /** Counts a cancelled subscription, and returns whether any active one remains. */
    synchronized boolean release() {
      active--;
      if (subscriptions.size() > 2 * active) {
        subscriptions.removeIf(PresenceSubscription::isCancelled);
      }
      return active > 0;
    }

    synchronized List<PresenceSubscription> snapshot() {
      return List.copyOf(subscriptions);
    }
  }
}
