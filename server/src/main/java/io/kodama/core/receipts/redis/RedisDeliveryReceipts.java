package io.kodama.core.receipts.redis;

import io.kodama.core.receipts.DeliveryReceipts;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.redis.RedisClients;
import io.lettuce.core.ScoredValue;
import io.lettuce.core.ZAddArgs;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;

/**
 * Stores delivery receipts in one sorted set per room. Receipts are batched for 200 ms and written
 * with one command per room, keeping only each user's latest.
 *
 * <p>Keys: {@code kodama:delivered:<room>}, with user ids as members and {@code seq} as scores. A
 * key expires {@link DeliveryReceipts#RETENTION} after its last write. At most 100,000 receipts are
 * buffered; beyond that, and while Redis is unavailable, they are dropped. Thread-safe.
 */
public final class RedisDeliveryReceipts implements DeliveryReceipts, AutoCloseable {

  private static final String PREFIX = "kodama:delivered:";
  private static final Duration FLUSH_INTERVAL = Duration.ofMillis(200);
  private static final int MAX_PENDING = 100_000;

  private record Key(RoomId room, UserId user) {}

  private final RedisClients redis;
  private final Map<Key, Long> pending = new ConcurrentHashMap<>();
  private final Future<?> flushTask;

  /**
   * @param redis not closed by this object
   */
  public RedisDeliveryReceipts(RedisClients redis) {
    this.redis = redis;
    flushTask = redis.every(FLUSH_INTERVAL, this::write);
  }

  @Override
  public void delivered(RoomId room, UserId user, long seq) {
    if (pending.size() < MAX_PENDING) {
      pending.merge(new Key(room, user), seq, Math::max);
    }
  }

  private void write() {
    Map<RoomId, Map<UserId, Long>> rooms = new HashMap<>();
    for (Key reader : List.copyOf(pending.keySet())) {
      Long seq = pending.remove(reader);
      if (seq != null) {
        rooms.computeIfAbsent(reader.room(), _ -> new HashMap<>()).put(reader.user(), seq);
      }
    }
    rooms.forEach(this::write);
  }

  private void write(RoomId room, Map<UserId, Long> seqs) {
    @SuppressWarnings({"unchecked", "rawtypes"}) // generic array creation
    ScoredValue<byte[]>[] values =
        seqs.entrySet().stream()
            .map(entry -> ScoredValue.just((double) entry.getValue(), bytes(entry.getKey())))
            .toArray(ScoredValue[]::new);
    String key = PREFIX + room;
    redis.send(commands -> commands.zadd(key, ZAddArgs.Builder.gt(), values));
    redis.send(commands -> commands.expire(key, RETENTION));
  }

  @Override
  public CompletionStage<Map<RoomId, List<Long>>> delivered(Map<RoomId, List<UserId>> members) {
    Map<RoomId, CompletableFuture<List<Long>>> responses = new HashMap<>();
    members.forEach((room, users) -> responses.put(room, read(room, users)));
    return CompletableFuture.allOf(responses.values().toArray(CompletableFuture[]::new))
        .thenApply(
            _ -> {
              Map<RoomId, List<Long>> delivered = new HashMap<>();
              responses.forEach((room, response) -> delivered.put(room, response.join()));
              return delivered;
            });
  }

  private CompletableFuture<List<Long>> read(RoomId room, List<UserId> users) {
    byte[][] names = users.stream().map(RedisDeliveryReceipts::bytes).toArray(byte[][]::new);
    return redis
        .send(commands -> commands.zmscore(PREFIX + room, names))
        .thenApply(
            scores ->
                scores.stream().map(score -> score == null ? 0L : score.longValue()).toList());
  }

  private static byte[] bytes(UserId user) {
    return user.toString().getBytes(StandardCharsets.US_ASCII);
  }

  /** Flushes the pending receipts. */
  @Override
  public void close() {
    flushTask.cancel(false);
    write();
  }
}
