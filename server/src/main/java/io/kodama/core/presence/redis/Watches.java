package io.kodama.core.presence.redis;

import io.kodama.core.presence.Presence.Status;
import io.kodama.model.UserId;
import io.kodama.platform.redis.RedisClients;
import io.kodama.platform.runtime.HandOver;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies the listener of presence changes. A hint only identifies a user. The status is read
 * afterwards, in one command for all users who are due, so the last status reported is the latest
 * even if hints are late, duplicated or lost. All watched users are also refreshed periodically and
 * shortly after a loss. Statuses that all watchers already have are not reported.
 */
final class Watches implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Watches.class);

  /** How long changes of one user are coalesced. */
  private static final Duration COALESCED = Duration.ofMillis(200);

  /**
   * The delay between a loss and the comparison of statuses. By then the other gateways have
   * registered their sessions again, so no status flickers.
   */
  private static final Duration SETTLING = Duration.ofSeconds(3);

  private static final Duration RETRY = Duration.ofSeconds(1);
  private static final int CHUNK = 1000;

  private final RedisClients redis;
  private final States states;
  private final HandOver handOver;
  private final Duration auditPeriod;
  private final Watchlist list = new Watchlist();
  private final ChangeFeed feed;
  private final AtomicBoolean reconnected = new AtomicBoolean();
  private final AtomicBoolean looking = new AtomicBoolean();
  private volatile @Nullable Consumer<Status> listener;
  private final AtomicLong nextAuditNanos;
  private volatile long nextRepairNanos;

  /**
   * @param auditPeriod how often all watched users are refreshed without a hint
   */
  Watches(RedisClients redis, States states, HandOver handOver, Duration auditPeriod) {
    this.redis = redis;
    this.states = states;
    this.handOver = handOver;
    this.auditPeriod = auditPeriod;
    this.nextAuditNanos = new AtomicLong(redis.nanoTime() + auditPeriod.toNanos());
    this.nextRepairNanos = redis.nanoTime();
    this.feed =
        new ChangeFeed(
            redis,
            user -> list.lookAt(user, redis.nanoTime(), COALESCED),
            () -> {
              compareLater();
              reconnected.set(true);
            });
  }

  void onChange(Consumer<Status> newListener) {
    listener = newListener;
  }

  CompletableFuture<Void> watch(Collection<UserId> users) {
    List<UserId> fresh = list.add(users);
    return feed.follow(users.stream().map(Keys::changes).collect(Collectors.toSet()))
        .thenCompose(followed -> baseline(fresh))
        .exceptionally(
            away -> {
              long now = redis.nanoTime();
              fresh.forEach(user -> list.lookAt(user, now, RETRY));
              return null;
            });
  }

  /** Reads the initial statuses, so that later reads report only changes. */
  private CompletableFuture<Void> baseline(List<UserId> fresh) {
    return fresh.isEmpty()
        ? CompletableFuture.completedFuture(null)
        : handOver
            .after(states.read(fresh), known -> tell(known, list::isNewsAtBeginning))
            .thenAccept(known -> {});
  }

  void unwatch(Collection<UserId> users) {
    list.remove(users);
  }

  /** Records statuses that were returned to a caller. Runs on the callback thread. */
  void answered(List<Status> statuses) {
    list.answered(statuses);
  }

  /** Returns true if the connection was re-established since the last call. */
  boolean wasReconnected() {
    return reconnected.getAndSet(false);
  }

  /** Schedules a full refresh, because any status may have changed without a hint. */
  void compareLater() {
    nextAuditNanos.set(redis.nanoTime() + SETTLING.toNanos());
  }

  /**
   * Refreshes the users who are due. Called every few milliseconds; only one refresh runs at a
   * time.
   */
  void look() {
    long now = redis.nanoTime();
    if (now - nextRepairNanos > 0) {
      nextRepairNanos = now + RETRY.toNanos();
      feed.repair();
    }
    long audit = nextAuditNanos.get();
    if (now - audit > 0 && nextAuditNanos.compareAndSet(audit, now + auditPeriod.toNanos())) {
      list.lookAtAll(now);
    }
    if (looking.compareAndSet(false, true)) {
      lookOnce();
    }
  }

  private void lookOnce() {
    List<UserId> taken = list.takeDue(CHUNK, redis.nanoTime());
    if (taken.isEmpty()) {
      looking.set(false);
      return;
    }
    handOver
        .after(states.read(taken), latest -> tell(latest, list::isNews))
        .whenComplete(
            (told, failure) -> {
              if (failure == null) {
                lookOnce();
                return;
              }
              long now = redis.nanoTime();
              taken.forEach(user -> list.lookAt(user, now, RETRY));
              looking.set(false);
            });
  }

  private void tell(List<Status> statuses, Predicate<Status> isNews) {
    Consumer<Status> told = listener;
    for (Status status : statuses) {
      if (isNews.test(status) && told != null) {
        try {
          told.accept(status);
        } catch (RuntimeException e) {
          LOG.atError().setCause(e).addKeyValue("userId", status.userId()).log("a listener failed");
        }
      }
    }
  }

  @Override
  public void close() {
    feed.close();
  }
}
