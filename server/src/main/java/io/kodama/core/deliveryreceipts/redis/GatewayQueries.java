package io.kodama.core.deliveryreceipts.redis;

import io.kodama.platform.redis.RedisClients;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * Asks all gateways for the receipts in their memory. A request is its ID, its user, and the
 * channel for the replies. A reply is the ID and the data. Thread-safe.
 */
final class GatewayQueries {

  /** The user of a request for the latest receipts of all users. */
  static final long ALL_USERS = 0;

  private static final class Query {
    private final Consumer<byte[]> onReply;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private long missingReplies;
    private boolean counted;

    Query(Consumer<byte[]> onReply) {
      this.onReply = onReply;
    }
  }

  private final RedisClients redis;
  private final String requestChannel;
  private final String replyChannel;
  private final AtomicLong ids = new AtomicLong();
  private final Map<Long, Query> running = new ConcurrentHashMap<>();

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
   * Completes when all gateways have replied, or after the timeout. Never fails.
   *
   * @param onReply called on the I/O thread
   */
  CompletableFuture<Void> ask(long user, Duration timeout, Consumer<byte[]> onReply) {
    long id = ids.incrementAndGet();
    Query query = new Query(onReply);
    running.put(id, query);
    byte[] channel = replyChannel.getBytes(StandardCharsets.UTF_8);
    byte[] request =
        ByteBuffer.allocate(2 * Long.BYTES + channel.length)
            .putLong(id)
            .putLong(user)
            .put(channel)
            .array();
    redis
        .send(commands -> commands.publish(requestChannel, request))
        .exceptionally(_ -> 0L)
        .thenAcceptAsync(
            gateways -> {
              query.counted = true;
              count(query, gateways);
            },
            redis.ioThread());
    return query
        .done
        .completeOnTimeout(null, timeout.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((_, _) -> running.remove(id));
  }

  /** Runs on the I/O thread. */
  void onReply(byte[] reply) {
    Query query = running.get(ByteBuffer.wrap(reply).getLong());
    if (query != null) {
      query.onReply.accept(Arrays.copyOfRange(reply, Long.BYTES, reply.length));
      count(query, -1);
    }
  }

  private static void count(Query query, long missingReplies) {
    query.missingReplies += missingReplies;
    if (query.counted && query.missingReplies <= 0) {
      query.done.complete(null);
    }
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
}
