package io.kodama.core.live.redis;

import io.kodama.core.live.StreamBuffers;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.redis.LuaScript;
import io.kodama.platform.redis.RedisClients;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/**
 * Stream buffers in Redis. Each is the hash {@code kodama:stream:<room>:<seq>}, with its text in
 * numbered pages, because the ACL of existing installations allows neither APPEND nor GETRANGE.
 *
 * <p>Replication is asynchronous, so a new primary can lack the last appends. Every failover breaks
 * the connection. A buffer that was last written before a reconnect is therefore reported as
 * possibly stale.
 */
public final class RedisStreamBuffers implements StreamBuffers {

  private static final LuaScript APPEND = LuaScript.load("stream_append");
  private static final LuaScript READ = LuaScript.load("stream_read");
  private static final int PAGE_BYTES = 1024;

  /** Longer than any stream can be idle. */
  private static final Duration TTL = Duration.ofMinutes(30);

  private final RedisClients redis;
  private volatile Instant reconnectedAt = Instant.MIN;

  /**
   * @param redis not closed by this object
   */
  public RedisStreamBuffers(RedisClients redis, InstantSource clock) {
    this.redis = redis;
    redis.onReconnect(() -> reconnectedAt = clock.instant());
  }

  @Override
  public Optional<Snapshot> read(StreamKey key, int maxLength) {
    return parse(run(READ, key, PAGE_BYTES, (long) maxLength * Character.BYTES, false));
  }

  @Override
  public boolean compareAndAppend(
      StreamKey key, int expectedLength, String text, int bytes, Instant now) {
    // A charset would replace half of a surrogate pair.
    byte[] units = new byte[text.length() * Character.BYTES];
    ByteBuffer.wrap(units).asCharBuffer().put(text);
    int offset = expectedLength * Character.BYTES;
    return run(APPEND, key, PAGE_BYTES, offset, units, bytes, now.toEpochMilli(), TTL.toSeconds())
        .getFirst()
        .equals(1L);
  }

  @Override
  public Optional<Snapshot> seal(StreamKey key) {
    return parse(run(READ, key, PAGE_BYTES, Integer.MAX_VALUE, true));
  }

  @Override
  public List<StreamKey> listLocal() {
    return List.of();
  }

  @Override
  public void remove(StreamKey key) {
    redis.send(commands -> commands.expire(name(key), 0));
  }

  private Optional<Snapshot> parse(List<Object> reply) {
    if (reply.isEmpty()) {
      return Optional.empty();
    }
    Instant appendedAt = Instant.ofEpochMilli((Long) reply.get(2));
    return Optional.of(
        new Snapshot(
            Math.toIntExact((Long) reply.get(0)) / Character.BYTES,
            Math.toIntExact((Long) reply.get(1)),
            ByteBuffer.wrap((byte[]) reply.get(4)).asCharBuffer().toString(),
            appendedAt,
            reply.get(3).equals(1L),
            appendedAt.isBefore(reconnectedAt)));
  }

  private List<Object> run(LuaScript script, StreamKey key, Object... arguments) {
    try {
      return redis.run(script, List.of(name(key)), List.of(arguments)).join();
    } catch (CompletionException e) {
      throw new StoreUnavailableException("Redis is unavailable for streams", e);
    }
  }

  private static String name(StreamKey key) {
    return "kodama:stream:" + key.roomId() + ":" + key.seq();
  }
}
