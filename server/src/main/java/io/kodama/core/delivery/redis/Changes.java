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
 * Changes that gateways are to apply, until each has replied, is gone, or {@link #BOUND} is over. A
 * reply is 16 bytes: the id of the change and the address of the gateway. Any thread.
 */
final class Changes {

  private static final Duration BOUND = Duration.ofSeconds(2);

  /** When a gateway has not replied for so long, it is checked whether it is still alive. */
  private static final Duration SUSPICION = Duration.ofMillis(300);

  private final Map<Long, Pending> pending = new ConcurrentHashMap<>();
  private final AtomicLong lastId = new AtomicLong();
  private final LongSupplier nanoTime;

  Changes(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** A change without all its replies. Which gateways owe one is known once it is published. */
  private final class Pending {
    private final CompletableFuture<Void> applied = new CompletableFuture<>();
    private final long sinceNanos = nanoTime.getAsLong();
    private @Nullable Set<Address> awaited;

    synchronized void await(Set<Address> gateways) {
      awaited = new HashSet<>(gateways);
      completeIfDone();
    }

    synchronized void replied(Address gateway) {
      if (awaited != null) {
        awaited.remove(gateway);
        completeIfDone();
      }
    }

    synchronized void keepOnly(Set<Address> live) {
      if (awaited != null) {
        awaited.retainAll(live);
        completeIfDone();
      }
    }

    synchronized void expire() {
      if (awaited == null) {
        applied.completeExceptionally(new TimeoutException("Redis does not answer"));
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

  /** A change that is about to be published, as what every gateway gets. */
  Outgoing.ToAll begin(RoomChange change) {
    long id = lastId.incrementAndGet();
    Pending waiting = new Pending();
    pending.put(id, waiting);
    waiting.applied.whenComplete((done, failure) -> pending.remove(id));
    return new Outgoing.ToAll(Encoding.changed(id, change), waiting::await, waiting.applied);
  }

  /** These gateways live, and no others. */
  void living(Set<Address> gateways) {
    pending.values().forEach(waiting -> waiting.keepOnly(gateways));
  }

  /** Whether some reply is late enough to ask who lives. */
  boolean areSlow() {
    return pending.values().stream().anyMatch(waiting -> waiting.isOlderThan(SUSPICION));
  }

  /** Completes what is over the bound. Called several times a second. */
  void expire() {
    pending.values().stream()
        .filter(waiting -> waiting.isOlderThan(BOUND))
        .forEach(Pending::expire);
  }

  /** Replies for a publisher that a gateway has applied its change. */
  static void reply(RedisClients redis, long publisher, long id, Address gateway) {
    byte[] reply = new WireWriter(2 * Long.BYTES).fixed(id).fixed(gateway.value()).toBytes();
    redis.send(commands -> commands.publish(Keys.replies(publisher), reply));
  }

  /** A reply came. */
  void replied(byte[] reply) {
    if (reply.length >= 2 * Long.BYTES) {
      WireReader in = new WireReader(reply);
      Pending waiting = pending.get(in.fixed());
      if (waiting != null) {
        waiting.replied(new Address(in.fixed()));
      }
    }
  }

  void close() {
    List.copyOf(pending.values())
        .forEach(
            waiting ->
                waiting.applied.completeExceptionally(
                    new IllegalStateException("delivery is closed")));
  }
}
