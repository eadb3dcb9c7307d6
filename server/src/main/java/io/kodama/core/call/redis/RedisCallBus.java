package io.kodama.core.call.redis;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kodama.core.call.Call;
import io.kodama.core.call.CallBus;
import io.kodama.core.presence.Presence.Session;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.redis.RedisChannelSubscription;
import io.kodama.platform.redis.RedisClients;
import io.kodama.platform.runtime.RequestTracker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The call bus on Redis pub/sub. It has no keys, so Redis has no data to lose. Its channels are:
 *
 * <ul>
 *   <li>{@code kodama:calls:all}: changes, for every gateway, in the installation's {@linkplain
 *       RedisClients#channel namespace}
 *   <li>{@code kodama:calls:to:INSTANCE}: signals and session lookups, for one gateway
 *   <li>{@code kodama:calls:re:INSTANCE}: replies, for the process that sent a change or a lookup
 * </ul>
 *
 * <p>A request waits for as many replies as {@code PUBLISH} counted subscribers. A gateway that was
 * killed, or whose release has no calls, therefore delays nothing.
 */
public final class RedisCallBus implements CallBus, AutoCloseable {

  private static final String ALL = "calls:all";
  private static final String TO = "kodama:calls:to:";
  private static final String REPLIES = "kodama:calls:re:";

  /** Signals fail while this many bytes of them are waiting for Redis. */
  private static final int MAX_UNCONFIRMED_BYTES =
      Math.min(16 << 20, HeapShare.CALL_SIGNALS.count(1));

  private static final Duration REPAIR_PERIOD = Duration.ofSeconds(1);
  private static final Duration SUBSCRIBE_TIMEOUT = Duration.ofSeconds(30);

  private final RedisClients redis;
  private final String instance;
  private final Future<?> repairTask;
  private final List<RedisChannelSubscription> subscriptions = new CopyOnWriteArrayList<>();
  private final RequestTracker<BusMessage.Reply> requests =
      new RequestTracker<>(MAX_UNCONFIRMED_BYTES);
  private volatile @Nullable Listener listener;

  /**
   * Blocks until replies can be received.
   *
   * @param instance the name of this process, which is also the id of its gateway
   */
  public RedisCallBus(RedisClients redis, String instance) {
    this.redis = redis;
    this.instance = instance;
    this.repairTask =
        redis.every(REPAIR_PERIOD, () -> subscriptions.forEach(RedisChannelSubscription::repair));
    subscribe(this::onReply, REPLIES + instance);
  }

  @Override
  public void listen(Listener gateway) {
    listener = gateway;
    subscribe(message -> dispatch(gateway, message), redis.channel(ALL), TO + instance);
  }

  @Override
  public CompletionStage<Optional<DeviceId>> findDevice(UserId user, String sessionId) {
    String channel = TO + gatewayOf(sessionId);
    return requests
        .request(
            channel,
            redis.commandTimeout(),
            id -> send(channel, new BusMessage.FindDevice(replyTo(id), user.value(), sessionId)))
        .thenApply(reply -> reply.map(BusMessage.Reply::deviceId).map(DeviceId::new));
  }

  @Override
  public CompletionStage<Void> publish(Call call) {
    String channel = redis.channel(ALL);
    return requests
        .broadcast(
            channel,
            redis.commandTimeout(),
            id -> send(channel, new BusMessage.Change(replyTo(id), call)),
            _ -> {})
        .handle((_, _) -> null);
  }

  @Override
  public CompletionStage<Void> sendSignal(RoomId room, String sessionId, byte[] frame) {
    String gateway = gatewayOf(sessionId);
    Listener local = listener;
    if (local != null && gateway.equals(instance)) {
      local.onSignal(room, sessionId, frame);
      return completedFuture(null);
    }
    BusMessage signal = new BusMessage.Signal(room.value(), sessionId, frame);
    return requests.limit(frame.length, () -> send(TO + gateway, signal)).thenAccept(_ -> {});
  }

  private static String gatewayOf(String sessionId) {
    return sessionId.substring(0, Math.max(0, sessionId.lastIndexOf(Session.ID_SEPARATOR)));
  }

  private BusMessage.ReplyTo replyTo(long request) {
    return new BusMessage.ReplyTo(instance, request);
  }

  /** Publishes a message, and returns the number of subscribers. */
  private CompletableFuture<Long> send(String channel, BusMessage message) {
    return redis.send(commands -> commands.publish(channel, message.encode()));
  }

  private void dispatch(Listener gateway, BusMessage message) {
    switch (message) {
      case BusMessage.Change(var replyTo, Call call) ->
          gateway.onChange(call).thenRun(() -> reply(replyTo, null));
      case BusMessage.FindDevice(var replyTo, long user, String sessionId) ->
          reply(
              replyTo,
              gateway.findDevice(new UserId(user), sessionId).map(DeviceId::value).orElse(null));
      case BusMessage.Signal(long room, String sessionId, byte[] frame) ->
          gateway.onSignal(new RoomId(room), sessionId, frame);
      case BusMessage.Reply _ -> {}
    }
  }

  private void reply(BusMessage.ReplyTo to, @Nullable String deviceId) {
    send(REPLIES + to.instance(), new BusMessage.Reply(to.request(), deviceId));
  }

  private void onReply(BusMessage message) {
    if (message instanceof BusMessage.Reply reply) {
      requests.onReply(reply.request(), reply);
    }
  }

  /** Waits for the confirmation. If it takes too long, the repair task continues to subscribe. */
  private void subscribe(Consumer<BusMessage> handler, String... channels) {
    Receiver receiver = new Receiver(handler, new CompletableFuture<>());
    subscriptions.add(new RedisChannelSubscription(redis, receiver, channels));
    receiver
        .confirmed()
        .completeOnTimeout(null, SUBSCRIBE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  @Override
  public void close() {
    repairTask.cancel(false);
    subscriptions.forEach(RedisChannelSubscription::close);
    requests.close();
  }

  private record Receiver(Consumer<BusMessage> handler, CompletableFuture<Void> confirmed)
      implements RedisChannelSubscription.Listener {

    @Override
    public void onMessage(String channel, byte[] message) {
      BusMessage.decode(message).ifPresent(handler);
    }

    @Override
    public void onConfirmed() {
      confirmed.complete(null);
    }

    @Override
    public void onBroken() {
      // Requests time out, and gateways find missed changes in the database.
    }
  }
}
