package io.kodama.core.delivery.redis;

import io.kodama.core.delivery.RoomChange;
import io.kodama.platform.redis.RedisClients;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks published room changes until every gateway has acknowledged or is gone, or {@link
 * #TIMEOUT} has passed. An acknowledgement is 16 bytes: the change id and the gateway's address.
 * Thread-safe.
 */
final class ChangeAckTracker {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** After this long without a reply, the publisher checks whether the gateway is still live. */
  private static final Duration LIVENESS_CHECK_DELAY = Duration.ofMillis(300);

  private final Map<Long, Pending> pending = new ConcurrentHashMap<>();
  private final AtomicLong lastId = new AtomicLong();
  private final LongSupplier nanoTime;

  ChangeAckTracker(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * A change with outstanding replies. The gateways that must reply are known once it is published.
   */
  private final class Pending {
    private final CompletableFuture<Void> applied = new CompletableFuture<>();
    private final long sinceNanos = nanoTime.getAsLong();
    private @Nullable Set<GatewayAddress> awaited;

    synchronized void await(Set<GatewayAddress> gateways) {
      awaited = new HashSet<>(gateways);
      completeIfDone();
    }

    synchronized void onReply(GatewayAddress gateway) {
      if (awaited != null) {
        awaited.remove(gateway);
        completeIfDone();
      }
    }

    synchronized void retainLive(Set<GatewayAddress> live) {
      if (awaited != null) {
        awaited.retainAll(live);
        completeIfDone();
      }
    }

    synchronized void expire() {
      if (awaited == null) {
        applied.completeExceptionally(new TimeoutException("Redis is not responding"));
      } else {
        applied.complete(null);
      }
    }

    boolean isOlderThan(Duration age) {
      return nanoTime.getAsLong() - sinceNanos > age.toNanos();
    }

    private void completeIfDone() {
      if (awaited != null && awaited.isEmpty()) {
        applied.complete(null);
      }
    }
  }

  /** Registers a change and returns the hint to publish to every gateway. */
  OutgoingHint.ToAll register(RoomChange change) {
    long id = lastId.incrementAndGet();
    Pending entry = new Pending();
    pending.put(id, entry);
    entry.applied.whenComplete((done, failure) -> pending.remove(id));
    return new OutgoingHint.ToAll(HintEncoder.changed(id, change), entry::await, entry.applied);
  }

  /** Stops waiting for gateways that are not in this set of live ones. */
  void onLiveGateways(Set<GatewayAddress> gateways) {
    pending.values().forEach(entry -> entry.retainLive(gateways));
  }

  /** Returns whether a reply is late enough to check which gateways are live. */
  boolean hasLateReplies() {
    return pending.values().stream().anyMatch(entry -> entry.isOlderThan(LIVENESS_CHECK_DELAY));
  }

  /** Completes the changes that have timed out. Called several times a second. */
  void expire() {
    pending.values().stream().filter(entry -> entry.isOlderThan(TIMEOUT)).forEach(Pending::expire);
  }

  /** Acknowledges to a publisher that a gateway has applied its change. */
  static void acknowledge(RedisClients redis, long publisher, long id, GatewayAddress gateway) {
    byte[] reply = new WireWriter(2 * Long.BYTES).fixed(id).fixed(gateway.value()).toBytes();
    redis.send(commands -> commands.publish(RedisDeliveryKeys.replyChannel(publisher), reply));
  }

  /** Handles an acknowledgement. */
  void onReply(byte[] reply) {
    if (reply.length >= 2 * Long.BYTES) {
      WireReader in = new WireReader(reply);
      Pending entry = pending.get(in.fixed());
      if (entry != null) {
        entry.onReply(new GatewayAddress(in.fixed()));
      }
    }
  }

  void close() {
    List.copyOf(pending.values())
        .forEach(
            entry ->
                entry.applied.completeExceptionally(
                    new IllegalStateException("delivery is closed")));
  }
}
