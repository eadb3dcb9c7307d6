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
 * key expires {@link DeliveryReceipts#KEPT} after its last write. At most 100,000 receipts are
 * buffered; beyond that, and while Redis is unavailable, they are dropped. Thread-safe.
 */
public final class RedisReceipts implements DeliveryReceipts, AutoCloseable {

  private static final String PREFIX = "kodama:delivered:";
  private static final Duration GATHERING = Duration.ofMillis(200);
  private static final int MAX_WAITING = 100_000;

  private record Reader(RoomId room, UserId user) {}

  private final RedisClients redis;
  private final Map<Reader, Long> waiting = new ConcurrentHashMap<>();
  private final Future<?> writing;

  /**
   * @param redis not closed by this object
   */
  public RedisReceipts(RedisClients redis) {
    this.redis = redis;
    writing = redis.every(GATHERING, this::write);
  }

  @Override
  public void delivered(RoomId room, UserId user, long seq) {
    if (waiting.size() < MAX_WAITING) {
      waiting.merge(new Reader(room, user), seq, Math::max);
    }
  }

  private void write() {
    Map<RoomId, Map<UserId, Long>> rooms = new HashMap<>();
    for (Reader reader : List.copyOf(waiting.keySet())) {
      Long seq = waiting.remove(reader);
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
    redis.send(commands -> commands.expire(key, KEPT));
  }

  @Override
  public CompletionStage<Map<RoomId, List<Long>>> delivered(Map<RoomId, List<UserId>> members) {
    Map<RoomId, CompletableFuture<List<Long>>> answers = new HashMap<>();
    members.forEach((room, users) -> answers.put(room, read(room, users)));
    return CompletableFuture.allOf(answers.values().toArray(CompletableFuture[]::new))
        .thenApply(
            _ -> {
              Map<RoomId, List<Long>> delivered = new HashMap<>();
              answers.forEach((room, answer) -> delivered.put(room, answer.join()));
              return delivered;
            });
  }

  private CompletableFuture<List<Long>> read(RoomId room, List<UserId> users) {
    byte[][] names = users.stream().map(RedisReceipts::bytes).toArray(byte[][]::new);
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
    writing.cancel(false);
    write();
  }
}
