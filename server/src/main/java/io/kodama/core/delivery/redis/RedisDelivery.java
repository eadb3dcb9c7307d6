package io.kodama.core.delivery.redis;

import io.kodama.core.delivery.ChangedMessage;
import io.kodama.core.delivery.ConnectionDirective;
import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.redis.RedisChannelSubscription;
import io.kodama.platform.redis.RedisClients;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The publishing side of delivery over Redis pub/sub; {@link RedisDeliveryInbox} is the receiving
 * side. Each publishing process has one. Thread-safe; only the constructor blocks.
 *
 * <p>A stage completes when Redis has passed the hint to the connection of every affected gateway,
 * or for a change, when each has acknowledged it. It completes exceptionally if Redis did not
 * respond, if too much is queued, or if a gateway with a valid lease is not subscribed, as in the
 * seconds after its crash. In each case the gateway detects the loss itself; see {@link
 * RedisHintPublisher} and {@link RedisDeliveryInbox}.
 *
 * <p>Keys and channels:
 *
 * <table>
 * <caption>All start with {@code kodama:delivery:}. An address is a {@link GatewayAddress}, and times are
 * milliseconds of the Redis clock.</caption>
 * <tr><th>key</th><th>content</th><th>lifetime</th><th>size</th></tr>
 * <tr><td>{@code gateways}</td><td>sorted set of addresses, scored by lease expiry</td> <td>5 s per
 * entry, renewed twice a second; an expired entry is removed by the next routing call</td>
 * <td>about 100 bytes per gateway</td></tr>
 * <tr><td>{@code room:<id>}</td><td>integer set of the addresses of the gateways that hold the
 * room</td> <td>6 h, extended every 2 h by each gateway that holds the room; an entry without
 * a lease is removed when a hint for the room is routed</td> <td>about 180 bytes per room, plus 8
 * per gateway</td></tr>
 * <tr><td>{@code to:<address>}</td><td>a gateway's channel: {@link HintEnvelope}s of up to about 1
 * MiB</td> <td>not stored</td> <td>about 60 bytes per message, plus its content</td></tr>
 * <tr><td>{@code to:0}</td><td>the broadcast channel</td>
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

  private static final Duration TICK_INTERVAL = Duration.ofMillis(200);

  private final RedisHintPublisher publisher;
  private final ChangeAckTracker ackTracker;
  private final RedisChannelSubscription replies;
  private final Future<?> tickTask;
  private final ChangeAttacher changes;
  private volatile @Nullable RedisDeliveryInbox localInbox;

  /**
   * Blocks until the connection for acknowledgements is established, like {@link
   * RedisClients#connect}.
   *
   * @param redis not closed by this class
   * @param changeReader reads the change with a revision, like {@link ChangedMessage#read}
   */
  public RedisDelivery(
      RedisClients redis, BiFunction<RoomId, Long, Optional<ChangedMessage>> changeReader) {
    this.changes = new ChangeAttacher(changeReader);
    long id = RandomGenerator.getDefault().nextLong();
    this.ackTracker = new ChangeAckTracker(redis::nanoTime);
    this.publisher = new RedisHintPublisher(redis, id, ackTracker::onLiveGateways);
    this.replies =
        new RedisChannelSubscription(
            redis,
            new RedisChannelSubscription.Listener() {
              @Override
              public void onMessage(String channel, byte[] message) {
                ackTracker.onReply(message);
              }

              @Override
              public void onConfirmed() {}

              @Override
              public void onBroken() {}
            },
            RedisDeliveryKeys.replyChannel(id));
    this.tickTask = redis.every(TICK_INTERVAL, this::tick);
  }

  @Override
  public CompletionStage<Void> publishMessages(List<Message> messages, Instant committedAt) {
    return messages.isEmpty()
        ? CompletableFuture.completedFuture(null)
        : send(
            new OutgoingHint.Committed(
                committedAt, HintEncoder.runs(messages), new CompletableFuture<>()));
  }

  /** Adds the process's database epoch to all hints, except while the supplier returns 0. */
  public void useEpoch(LongSupplier current) {
    publisher.useEpoch(current);
  }

  /** Sets the inbox of this process's gateway, which then takes over {@link #publishActivity}. */
  public void setLocalInbox(RedisDeliveryInbox inbox) {
    localInbox = inbox;
  }

  @Override
  public void publishActivity(List<RoomSignal> signals) {
    RedisDeliveryInbox inbox = localInbox;
    if (inbox == null) {
      Delivery.super.publishActivity(signals);
    } else if (!signals.isEmpty()) {
      inbox.onLocalActivity(signals);
    }
  }

  @Override
  public CompletionStage<Void> publishSignal(RoomSignal signal) {
    return signal instanceof RoomSignal.MessagesChanged changed && publisher.gatewayCount() > 1
        ? changes.attach(changed).thenCompose(this::sendSignal)
        : sendSignal(signal);
  }

  private CompletionStage<Void> sendSignal(RoomSignal signal) {
    return send(
        new OutgoingHint.ToRoom(
            signal.roomId(), HintEncoder.signal(signal), new CompletableFuture<>()));
  }

  @Override
  public CompletionStage<Void> publishChange(RoomChange change) {
    return send(ackTracker.register(change));
  }

  @Override
  public CompletionStage<Void> publishStateChange(StateChange change) {
    OutgoingHint hint =
        new OutgoingHint.Broadcast(HintEncoder.stateChanged(change), new CompletableFuture<>());
    publisher.sendSoon(hint);
    return hint.done().copy();
  }

  @Override
  public CompletionStage<Void> sendDirective(String gatewayId, ConnectionDirective directive) {
    return send(
        new OutgoingHint.ToOne(
            GatewayAddress.of(gatewayId),
            HintEncoder.direct(directive),
            new CompletableFuture<>()));
  }

  private CompletionStage<Void> send(OutgoingHint hint) {
    publisher.send(hint);
    return hint.done().copy();
  }

  /** Returns whether the subscription for replies to changes is confirmed. */
  boolean receivesReplies() {
    return replies.isConfirmed();
  }

  private void tick() {
    replies.repair();
    publisher.tick(ackTracker.hasLateReplies());
    ackTracker.expire();
  }

  /** Completes pending stages exceptionally. Idempotent. */
  @Override
  public void close() {
    tickTask.cancel(false);
    publisher.close();
    ackTracker.close();
    replies.close();
  }
}
