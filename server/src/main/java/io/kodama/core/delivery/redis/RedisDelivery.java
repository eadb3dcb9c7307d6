package io.kodama.core.delivery.redis;

import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.Directive;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange;
import io.kodama.model.Message;
import io.kodama.platform.redis.RedisClients;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.random.RandomGenerator;

/**
 * The publishing side of delivery over Redis pub/sub; {@link RedisDeliveryInbox} is the receiving
 * side. Each publishing process has one. Thread-safe; only the constructor blocks.
 *
 * <p>A stage completes when Redis has passed the hint to the connection of every affected gateway,
 * or for a change, when each has acknowledged it. It completes exceptionally if Redis did not
 * respond, if too much is queued, or if a gateway with a valid lease is not subscribed, as in the
 * seconds after its crash. In each case the gateway detects the loss itself; see {@link Publisher}
 * and {@link RedisDeliveryInbox}.
 *
 * <p>Keys and channels:
 *
 * <table>
 * <caption>All start with {@code kodama:delivery:}. An address is a {@link Address}, and times are
 * milliseconds of the Redis clock.</caption>
 * <tr><th>key</th><th>content</th><th>lifetime</th><th>size</th></tr>
 * <tr><td>{@code gateways}</td><td>sorted set of addresses, scored by lease expiry</td> <td>5 s per
 * entry, renewed twice a second; an expired entry is removed by the next routing call</td>
 * <td>about 100 bytes per gateway</td></tr>
 * <tr><td>{@code room:<id>}</td><td>integer set of the addresses of the gateways that hold the
 * room</td> <td>30 min, extended every 10 min by each gateway that holds the room; an entry without
 * a lease is removed when a hint for the room is routed</td> <td>about 180 bytes per room, plus 8
 * per gateway</td></tr>
 * <tr><td>{@code to:<address>}</td><td>a gateway's channel: {@link Envelope}s of up to about 1
 * MiB</td> <td>not stored</td> <td>about 60 bytes per message, plus its content</td></tr>
 * <tr><td>{@code to:0}</td><td>the broadcast channel, used while there are few gateways</td>
 * <td>not stored</td> <td>the same</td></tr>
 * <tr><td>{@code re:<publisher>}</td><td>a publisher's channel for acknowledgements of changes</td>
 * <td>not stored</td> <td>16 bytes</td></tr>
 * </table>
 *
 * <p>All of this data can be lost at any time. However, Redis must not evict individual keys
 * ({@code maxmemory-policy noeviction}), because the loss of one room's key goes unnoticed until
 * the room is registered again.
 */
public final class RedisDelivery implements Delivery {

  private static final Duration TICK = Duration.ofMillis(200);

  private final Publisher publisher;
  private final Changes changes;
  private final Subscription replies;
  private final Future<?> ticks;

  /**
   * Blocks until the connection for acknowledgements is established, like {@link
   * RedisClients#connect}.
   *
   * @param redis not closed by this class
   */
  public RedisDelivery(RedisClients redis) {
    long id = RandomGenerator.getDefault().nextLong();
    this.changes = new Changes(redis::nanoTime);
    this.publisher = new Publisher(redis, id, changes::living);
    this.replies =
        new Subscription(
            redis,
            new Subscription.Listener() {
              @Override
              public void onMessage(String channel, byte[] message) {
                changes.replied(message);
              }

              @Override
              public void onConfirmed() {}

              @Override
              public void onBroken() {}
            },
            Keys.replies(id));
    this.ticks = redis.every(TICK, this::tick);
  }

  @Override
  public CompletionStage<Void> committed(List<Message> messages, Instant committedAt) {
    return messages.isEmpty()
        ? CompletableFuture.completedFuture(null)
        : send(
            new Outgoing.Committed(
                committedAt, Encoding.runs(messages), new CompletableFuture<>()));
  }

  @Override
  public CompletionStage<Void> signal(RoomSignal signal) {
    return send(
        new Outgoing.ToRoom(signal.roomId(), Encoding.signal(signal), new CompletableFuture<>()));
  }

  @Override
  public CompletionStage<Void> changed(RoomChange change) {
    return send(changes.begin(change));
  }

  @Override
  public CompletionStage<Void> stateChanged(StateChange change) {
    return send(new Outgoing.Broadcast(Encoding.stateChanged(change), new CompletableFuture<>()));
  }

  @Override
  public CompletionStage<Void> direct(String gatewayId, Directive directive) {
    return send(
        new Outgoing.ToOne(
            Address.of(gatewayId), Encoding.direct(directive), new CompletableFuture<>()));
  }

  private CompletionStage<Void> send(Outgoing hint) {
    publisher.send(hint);
    return hint.done().copy();
  }

  /** Returns whether the subscription for replies to changes is confirmed. */
  boolean receivesReplies() {
    return replies.isConfirmed();
  }

  private void tick() {
    replies.repair();
    publisher.tick(changes.areSlow());
    changes.expire();
  }

  /** Completes pending stages exceptionally. Idempotent. */
  @Override
  public void close() {
    ticks.cancel(false);
    publisher.close();
    changes.close();
    replies.close();
  }
}
