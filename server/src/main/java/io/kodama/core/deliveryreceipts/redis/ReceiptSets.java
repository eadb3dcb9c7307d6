package io.kodama.core.deliveryreceipts.redis;

import io.kodama.model.RoomId;
import io.kodama.platform.redis.RedisClients;
import io.lettuce.core.ScoredValue;
import io.lettuce.core.ZAddArgs;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * One sorted set per room, with {@code seq} as scores. Receipts are buffered and written with one
 * command per room. At most 100,000 are buffered; beyond that, and while Redis is unavailable, they
 * are dropped. Thread-safe.
 *
 * @param <M> a member of a set, stored as its {@code toString}
 */
final class ReceiptSets<M> {
  private static final int MAX_PENDING = 100_000;

  private record Key<M>(RoomId room, M member) {}

  private final RedisClients redis;
  private final Duration retention;
  private final Map<Key<M>, Long> pending = new ConcurrentHashMap<>();

  /**
   * @param retention how long after its last write a set expires
   */
  ReceiptSets(RedisClients redis, Duration retention) {
    this.redis = redis;
    this.retention = retention;
  }

  void add(RoomId room, M member, long seq) {
    if (pending.size() < MAX_PENDING) {
      pending.merge(new Key<>(room, member), seq, Math::max);
    }
  }

  void flush(String prefix) {
    Map<RoomId, List<ScoredValue<byte[]>>> rooms = new HashMap<>();
    for (Key<M> key : List.copyOf(pending.keySet())) {
      Long seq = pending.remove(key);
      if (seq != null) {
        rooms
            .computeIfAbsent(key.room(), _ -> new ArrayList<>())
            .add(ScoredValue.just((double) seq, bytes(key.member())));
      }
    }
    rooms.forEach((room, seqs) -> write(prefix + room, seqs));
  }

  private void write(String key, List<ScoredValue<byte[]>> seqs) {
    @SuppressWarnings({"unchecked", "rawtypes"}) // generic array creation
    ScoredValue<byte[]>[] values = seqs.toArray(ScoredValue[]::new);
    redis.send(commands -> commands.zadd(key, ZAddArgs.Builder.gt(), values));
    redis.send(commands -> commands.expire(key, retention));
  }

  CompletableFuture<List<Long>> read(String prefix, RoomId room, List<M> members) {
    byte[][] names = members.stream().map(this::bytes).toArray(byte[][]::new);
    return redis
        .send(commands -> commands.zmscore(prefix + room, names))
        .thenApply(
            scores ->
                scores.stream().map(score -> score == null ? 0L : score.longValue()).toList());
  }

  private byte[] bytes(M member) {
    return member.toString().getBytes(StandardCharsets.UTF_8);
  }
}
