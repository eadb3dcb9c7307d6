package io.kodama.core.balance.redis;

import io.kodama.core.balance.WorkerRegistry;
import io.kodama.platform.redis.LuaScript;
import io.kodama.platform.redis.RedisClients;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks workers by heartbeats in Redis, using the Redis clock. Each heartbeat renews this worker
 * and fetches the others in one round trip. A worker expires after three missed heartbeats.
 *
 * <p>{@code kodama:<group>} is a sorted set of workers, scored by expiry time in milliseconds. It
 * has one entry of about 120 bytes per worker. Any worker's heartbeat removes expired entries.
 *
 * <p>If Redis has lost this worker's entry, it has lost the others too, or all workers were
 * disconnected. The previously known workers then stay in the list for three heartbeats, so that
 * partitions do not all move to the first worker that reconnects.
 */
public final class RedisWorkerRegistry implements WorkerRegistry {

  private static final Logger LOG = LoggerFactory.getLogger(RedisWorkerRegistry.class);
  private static final LuaScript HEARTBEAT_SCRIPT = LuaScript.load("worker_beat");
  private static final int MAX_MISSED_HEARTBEATS = 3;

  private final RedisClients redis;
  private final String group;
  private final String key;
  private final String workerId;
  private final Duration heartbeat;
  private volatile @Nullable List<String> live;
  private @Nullable Future<?> heartbeatTask;
  private CompletableFuture<?> pendingHeartbeat = CompletableFuture.completedFuture(null);

  /** The workers known before Redis lost its entries, and how long they are retained. */
  private List<String> remembered = List.of();

  private long rememberedUntilNanos;
  private boolean closed;
  private boolean wasReady;
  private volatile Runnable onChange = () -> {};

  /**
   * @param redis not closed by this class
   * @param group the processes that share work, such as {@code workers}
   * @param workerId unique per start
   * @param heartbeat the heartbeat interval; each worker's expiry is based on its own
   */
  public RedisWorkerRegistry(
      RedisClients redis, String group, String workerId, Duration heartbeat) {
    this.group = group;
    this.key = "kodama:" + group;
    this.redis = redis;
    this.workerId = workerId;
    this.heartbeat = heartbeat;
  }

  @Override
  public String workerId() {
    return workerId;
  }

  @Override
  public synchronized void join() {
    if (!closed && heartbeatTask == null) {
      heartbeatTask = redis.every(heartbeat, this::sendHeartbeat);
      sendHeartbeat();
    }
  }

  /** Only one heartbeat is in flight at a time, so heartbeats are skipped while Redis is slow. */
  private synchronized void sendHeartbeat() {
    if (wasReady != isReady()) {
      wasReady = !wasReady;
      onChange.run();
    }
    if (!closed && pendingHeartbeat.isDone()) {
      pendingHeartbeat =
          redis
              .run(
                  HEARTBEAT_SCRIPT,
                  List.of(key),
                  List.of(workerId, heartbeat.multipliedBy(MAX_MISSED_HEARTBEATS).toMillis()))
              .thenAccept(this::onHeartbeatReply);
    }
  }

  private synchronized void onHeartbeatReply(List<Object> reply) {
    List<String> before = live;
    boolean wasKnown = (Long) reply.getFirst() == 1;
    if (before != null && !wasKnown) {
      LOG.atInfo().log(
          "This worker's registration was missing from Redis; waiting for the other workers to"
              + " register again");
      remembered = before;
      rememberedUntilNanos =
          redis.nanoTime() + heartbeat.multipliedBy(MAX_MISSED_HEARTBEATS).toNanos();
    } else if (redis.nanoTime() - rememberedUntilNanos > 0) {
      remembered = List.of();
    }
    TreeSet<String> now = new TreeSet<>(remembered);
    for (Object worker : (List<?>) reply.get(1)) {
      now.add(RedisClients.text(worker));
    }
    List<String> after = List.copyOf(new ArrayList<>(now));
    live = after;
    if (!after.equals(before)) {
      LOG.atInfo().addKeyValue("workers", after).log("Active {}: {}", group, after.size());
      onChange.run();
    }
  }

  @Override
  public void onChange(Runnable action) {
    onChange = action;
  }

  @Override
  public Optional<List<String>> liveWorkers() {
    return Optional.ofNullable(live);
  }

  @Override
  public boolean isReady() {
    return live != null && redis.isReady();
  }

  @Override
  public void close() {
    CompletableFuture<?> last = leave();
    try {
      last.get(redis.commandTimeout().toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      LOG.atInfo().log(
          "Redis is unavailable; other workers will detect this worker's shutdown from its missed"
              + " heartbeats");
    }
  }

  /** Waits for an in-flight heartbeat, which would otherwise restore the entry. */
  private synchronized CompletableFuture<?> leave() {
    if (closed || heartbeatTask == null) {
      closed = true;
      return CompletableFuture.completedFuture(null);
    }
    closed = true;
    heartbeatTask.cancel(false);
    return pendingHeartbeat
        .handle((done, failure) -> null)
        .thenCompose(
            done ->
                redis.send(
                    commands -> commands.zrem(key, workerId.getBytes(StandardCharsets.UTF_8))));
  }
}
