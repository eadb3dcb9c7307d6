package io.kodama.core.live.redis;

import io.kodama.platform.redis.RedisClients;
import io.kodama.platform.runtime.StartupException;
import io.lettuce.core.Range;
import io.lettuce.core.ScoredValue;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the servers of a cluster from using different Redis servers for live events, which would
 * silently divide the subscribers of a room. Each server lists its choice in the sorted set {@code
 * kodama:live:choices} of the main Redis, scored by the expiry of the entry.
 */
public final class LiveRedisAgreement implements AutoCloseable {

  private static final String KEY = "kodama:live:choices";
  private static final String MAIN = "redis.url";

  private final RedisClients redis;
  private final InstantSource clock;
  private final String choice;
  private final byte[] entry;
  private @Nullable Future<?> renewal;

  /**
   * @param nodes the comma-separated addresses of the Redis Cluster; empty for the main Redis
   */
  public LiveRedisAgreement(RedisClients redis, String server, String nodes, InstantSource clock) {
    this.redis = redis;
    this.clock = clock;
    this.choice = nodes.isEmpty() ? MAIN : nodes;
    this.entry = (choice + " " + server).getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Lists this server. If another has made a different choice, waits up to 15 seconds to see
   * whether it still runs.
   *
   * @param pause waits for about a second
   * @throws StartupException if it does
   */
  public void join(Runnable pause) throws StartupException {
    Map<String, Double> first = findConflicts();
    for (var current = first; !current.isEmpty(); current = findConflicts()) {
      if (!first.entrySet().containsAll(current.entrySet())) {
        String[] other = current.keySet().iterator().next().split(" ", 2);
        throw new StartupException(
            "redis.live-url: this server would send live events through %s, but %s uses %s. Give all gateways and API servers the same value. To change it, stop all of them first."
                .formatted(choice, other[1], other[0]));
      }
      pause.run();
    }
    renew();
    renewal = redis.every(RedisLiveEventBus.HEARTBEAT_INTERVAL, this::renew);
  }

  /** Two lists of nodes name the same Redis Cluster if they have a node in common. */
  private Map<String, Double> findConflicts() {
    redis.send(commands -> commands.zremrangebyscore(KEY, Range.create(0, clock.millis())));
    Map<String, Double> conflicts = new HashMap<>();
    for (ScoredValue<byte[]> other :
        redis
            .send(commands -> commands.zrangeWithScores(KEY, 0, -1))
            .exceptionally(_ -> List.of())
            .join()) {
      String text = RedisClients.text(other.getValue());
      if (Collections.disjoint(nodesOf(text), nodesOf(choice))) {
        conflicts.put(text, other.getScore());
      }
    }
    return conflicts;
  }

  private static List<String> nodesOf(String entry) {
    return List.of(entry.split(" ", 2)[0].split(","));
  }

  private void renew() {
    double expiry = clock.millis() + ServerLeases.DURATION.toMillis();
    redis.send(commands -> commands.zadd(KEY, expiry, entry));
  }

  @Override
  public void close() {
    if (renewal != null) {
      renewal.cancel(false);
      redis.send(commands -> commands.zrem(KEY, entry)).exceptionally(_ -> 0L).join();
    }
  }
}
