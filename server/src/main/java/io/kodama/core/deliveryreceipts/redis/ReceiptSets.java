package io.kodama.core.deliveryreceipts.redis;

import io.kodama.model.RoomId;
import io.kodama.platform.redis.LuaScript;
import io.kodama.platform.redis.RedisClients;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * One sorted set per room, with {@code seq} as scores. Receipts are buffered and written with one
 * script call per 500. At most 100,000 are buffered; beyond that, and while Redis is unavailable,
 * they are dropped. Thread-safe.
 *
 * @param <M> a member of a set, stored as its {@code toString}
 */
final class ReceiptSets<M> {
  private static final int MAX_PENDING = 100_000;
  private static final int BATCH_SIZE = 500;
  private static final LuaScript ADD = LuaScript.load("receipts_add");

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
    if (pending.isEmpty()) {
      return;
    }
    List<Key<M>> due = new ArrayList<>(pending.keySet());
    due.sort(Comparator.comparingLong(key -> key.room().value()));
    for (int from = 0; from < due.size(); from += BATCH_SIZE) {
      write(prefix, due.subList(from, Math.min(due.size(), from + BATCH_SIZE)));
    }
  }

  private void write(String prefix, List<Key<M>> batch) {
    Map<RoomId, List<Object>> rooms = new HashMap<>();
    for (Key<M> key : batch) {
      Long seq = pending.remove(key);
      if (seq != null) {
        Collections.addAll(
            rooms.computeIfAbsent(key.room(), _ -> new ArrayList<>()), seq, key.member());
      }
    }
    List<String> keys = new ArrayList<>();
    List<Object> args = new ArrayList<>();
    args.add(retention.toSeconds());
    rooms.forEach(
        (room, pairs) -> {
          keys.add(prefix + room);
          args.add(pairs.size() / 2);
          args.addAll(pairs);
        });
    redis.run(ADD, keys, args);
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
