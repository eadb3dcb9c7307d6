package io.kodama.core.deliveryreceipts.redis;

import io.kodama.platform.redis.RedisClients;
import io.kodama.platform.runtime.RequestTracker;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * Asks all gateways for the receipts in their memory. A request is its ID, its user, and the
 * channel for the replies. A reply is the ID and the data. Thread-safe.
 */
final class GatewayQueries {

  /** The user of a request for the latest receipts of all users. */
  static final long ALL_USERS = 0;

  private final RedisClients redis;
  private final String requestChannel;
  private final String replyChannel;
  private final RequestTracker<byte[]> requests = new RequestTracker<>();

  GatewayQueries(RedisClients redis, String instance) {
    this.redis = redis;
    this.requestChannel = redis.channel("receipts:requests");
    this.replyChannel = redis.channel("receipts:re:" + instance);
  }

  String requestChannel() {
    return requestChannel;
  }

  String replyChannel() {
    return replyChannel;
  }

  /**
   * Completes when all gateways have replied, after the timeout, or on {@link #close}. Never fails.
   *
   * @param onReply called on the I/O thread
   */
  CompletableFuture<Void> ask(long user, Duration timeout, Consumer<byte[]> onReply) {
    return requests
        .broadcast(requestChannel, timeout, id -> publish(id, user), onReply)
        .exceptionally(_ -> null);
  }

  private CompletableFuture<Long> publish(long id, long user) {
    byte[] channel = replyChannel.getBytes(StandardCharsets.UTF_8);
    byte[] request =
        ByteBuffer.allocate(2 * Long.BYTES + channel.length)
            .putLong(id)
            .putLong(user)
            .put(channel)
            .array();
    return redis.send(commands -> commands.publish(requestChannel, request));
  }

  /** Runs on the I/O thread. */
  void onReply(byte[] reply) {
    requests.onReply(
        ByteBuffer.wrap(reply).getLong(), Arrays.copyOfRange(reply, Long.BYTES, reply.length));
  }

  /** Replies to a request with the data for its user. */
  void answer(byte[] request, LongFunction<byte[]> data) {
    ByteBuffer in = ByteBuffer.wrap(request);
    long id = in.getLong();
    byte[] payload = data.apply(in.getLong());
    String channel = StandardCharsets.UTF_8.decode(in).toString();
    byte[] reply =
        ByteBuffer.allocate(Long.BYTES + payload.length).putLong(id).put(payload).array();
    redis.send(commands -> commands.publish(channel, reply));
  }

  void close() {
    requests.close();
  }
}
