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
 * Delivery over Redis pub/sub: the publishing side; {@link RedisDeliveryInbox} is the other. One in
 * each process that has something to tell. Any thread; nothing blocks but the constructor.
 *
 * <p>A stage completes when Redis has handed the hint to the connection of every gateway concerned
 * (a change: when each has replied). It completes exceptionally when Redis did not answer, when too
 * much waits for Redis, and when a gateway whose lease stands does not listen at this moment, as in
 * the seconds after its crash. In each of these cases the gateway finds out by itself: see {@link
 * Publisher} and {@link RedisDeliveryInbox}.
 *
 * <p>Keys and channels:
 *
 * <table>
 * <caption>All begin with {@code kodama:delivery:}; an address is a {@link Address}, times are
 *     milliseconds of Redis' clock</caption>
 * <tr><th>key</th><th>holds</th><th>lives</th><th>size</th></tr>
 * <tr><td>{@code gateways}</td><td>sorted set: address → when its lease ends</td>
 *     <td>each entry 5 s, renewed twice a second; taken out by whoever routes next</td>
 *     <td>about 100 bytes a gateway</td></tr>
 * <tr><td>{@code room:<id>}</td><td>set of integers: addresses of the gateways that hold the
 *     room</td><td>30 min, prolonged every 10 by each gateway that holds it; an entry without a
 *     lease is taken out by whoever routes a hint of the room</td>
 *     <td>about 180 bytes a room, and 8 for each gateway</td></tr>
 * <tr><td>{@code to:<address>}</td><td>channel of a gateway: {@link Envelope}s of about 1 MiB at
 *     most</td><td>not kept</td><td>for a message about 60 bytes and its content</td></tr>
 * <tr><td>{@code to:0}</td><td>channel of all gateways, for as long as they are few</td><td>not
 *     kept</td><td>the same</td></tr>
 * <tr><td>{@code re:<publisher>}</td><td>channel of a publisher: replies to changes</td>
 *     <td>not kept</td><td>16 bytes</td></tr>
 * </table>
 *
 * <p>All of it can be lost at any moment. A Redis that evicts keys of its own accord must not evict
 * these ({@code maxmemory-policy noeviction}): the loss of a single room's key is noticed only when
 * the room is registered again.
 */
public final class RedisDelivery implements Delivery {

  private static final Duration TICK = Duration.ofMillis(200);

  private final Publisher publisher;
  private final Changes changes;
  private final Subscription replies;
  private final Future<?> ticks;

  /**
   * Blocks until a connection for replies is there, as {@link RedisClients#connect} does.
   *
   * @param redis not closed by this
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

  /** What waits completes exceptionally. Idempotent. */
  @Override
  public void close() {
    ticks.cancel(false);
    publisher.close();
    changes.close();
    replies.close();
  }
}
