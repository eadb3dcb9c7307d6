package io.kodama.core.relay.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kodama.core.relay.GatewayRelay;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.redis.RedisChannelSubscription;
import io.kodama.platform.redis.RedisClients;
import io.kodama.platform.runtime.RequestTracker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The relay on Redis pub/sub. It has no keys, and one channel for each gateway: {@code
 * kodama:relay:INSTANCE}, in the installation's namespace. A message consists of the request's
 * number (8 bytes), the length of the requester's name (4 bytes), that name, and the payload. The
 * name is empty in a response.
 */
public final class RedisGatewayRelay implements GatewayRelay {

  private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;

  /** Requests fail and responses are dropped while this many bytes are waiting for Redis. */
  private static final int MAX_UNCONFIRMED_BYTES = HeapShare.POLLING_RELAY.count(1);

  private static final Duration CHECK_PERIOD = Duration.ofSeconds(1);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(25);

  private final RedisClients redis;
  private final String instance;
  private final RedisChannelSubscription subscription;
  private final Future<?> checkTask;
  private final RequestTracker<byte[]> requests = new RequestTracker<>(MAX_UNCONFIRMED_BYTES);
  private volatile @Nullable Function<byte[], CompletionStage<byte[]>> handler;
  private volatile boolean closed;

  /**
   * Blocks until connected.
   *
   * @param instance the name of this process, which is also the id of its gateway
   */
  public RedisGatewayRelay(RedisClients redis, String instance) {
    this.redis = redis;
    this.instance = instance;
    this.subscription = new RedisChannelSubscription(redis, new Receiver(), channel(instance));
    this.checkTask = redis.every(CHECK_PERIOD, this::check);
  }

  private String channel(String gatewayId) {
    return redis.channel("relay:" + gatewayId);
  }

  @Override
  public void listen(Function<byte[], CompletionStage<byte[]>> gateway) {
    handler = gateway;
  }

  @Override
  public CompletionStage<byte[]> request(String gatewayId, byte[] request) {
    return requests
        .request(gatewayId, RESPONSE_TIMEOUT, id -> publish(gatewayId, id, instance, request))
        .thenApply(Optional::orElseThrow);
  }

  /** Fails unless Redis passed the message to a subscriber. */
  private CompletionStage<Long> publish(String to, long id, String from, byte[] payload) {
    if (closed || !subscription.isConfirmed()) {
      return unreachable(to);
    }
    byte[] name = from.getBytes(UTF_8);
    int size = HEADER_BYTES + name.length + payload.length;
    return requests
        .<Long>limit(
            size,
            () -> {
              ByteBuffer message =
                  ByteBuffer.allocate(size).putLong(id).putInt(name.length).put(name).put(payload);
              return redis.send(commands -> commands.publish(channel(to), message.array()));
            })
        .exceptionally(_ -> 0L)
        .thenCompose(
            subscribers ->
                subscribers > 0 ? CompletableFuture.completedFuture(1L) : unreachable(to));
  }

  /** Repairs the subscription, and fails the requests that wait for a gateway that has died. */
  void check() {
    subscription.repair();
    requests.targets().forEach(this::checkAlive);
  }

  private void checkAlive(String gatewayId) {
    redis
        .<Map<String, Long>>send(commands -> commands.pubsubNumsub(channel(gatewayId)))
        .whenComplete(
            (subscribers, failure) -> {
              if (failure != null || subscribers.containsValue(0L)) {
                requests.fail(gatewayId::equals);
              }
            });
  }

  private static CompletionStage<Long> unreachable(String gatewayId) {
    return CompletableFuture.failedFuture(
        new IOException("cannot reach the gateway " + gatewayId + " through Redis"));
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      checkTask.cancel(false);
      subscription.close();
      requests.close();
    }
  }

  private final class Receiver implements RedisChannelSubscription.Listener {

    @Override
    public void onMessage(String channel, byte[] message) {
      if (message.length < HEADER_BYTES) {
        return;
      }
      ByteBuffer in = ByteBuffer.wrap(message);
      long id = in.getLong();
      int nameLength = in.getInt();
      if (nameLength < 0 || nameLength > in.remaining()) {
        return;
      }
      String requester = new String(message, HEADER_BYTES, nameLength, UTF_8);
      byte[] payload = new byte[in.remaining() - nameLength];
      in.get(HEADER_BYTES + nameLength, payload);
      var gateway = handler;
      if (requester.isEmpty()) {
        requests.onReply(id, payload);
      } else if (gateway != null) {
        gateway.apply(payload).thenAccept(response -> publish(requester, id, "", response));
      }
    }

    @Override
    public void onConfirmed() {
      // Clients repeat the requests that failed.
    }

    @Override
    public void onBroken() {
      requests.fail(_ -> true);
    }
  }
}
