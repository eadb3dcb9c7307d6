package io.kodama.core.balance.redis;

import io.kodama.core.balance.WorkerRoster;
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
 * The workers that beat, in Redis and by its clock. With each heartbeat a worker says that it lives
 * and hears who else does, in one round trip; it counts as gone after three heartbeats of silence.
 *
 * <p>Keys: {@code kodama:workers}, a sorted set: worker → the milliseconds at which it counts as
 * gone. One entry a worker, which any worker's beat removes when its time is over; about 120 bytes
 * each.
 *
 * <p>When Redis forgot this worker, it forgot the others as well, or all were cut off from it: for
 * three heartbeats those known before stay on the list, so that partitions do not wander to whoever
 * beats first.
 */
public final class RedisWorkerRoster implements WorkerRoster {

  private static final Logger LOG = LoggerFactory.getLogger(RedisWorkerRoster.class);
  private static final LuaScript BEAT = LuaScript.named("worker_beat");
  private static final String WORKERS = "kodama:workers";
  private static final int SILENT_BEATS = 3;

  private final RedisClients redis;
  private final String workerId;
  private final Duration heartbeat;
  private volatile @Nullable List<String> live;
  private @Nullable Future<?> beats;
  private CompletableFuture<?> beat = CompletableFuture.completedFuture(null);

  /** Those known before Redis forgot, and until when they stay. */
  private List<String> remembered = List.of();

  private long rememberedUntilNanos;
  private boolean closed;

  /**
   * @param redis not closed by this
   * @param workerId unique to each start
   * @param heartbeat how often to beat; each worker is held to its own
   */
  public RedisWorkerRoster(RedisClients redis, String workerId, Duration heartbeat) {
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
    if (!closed && beats == null) {
      beats = redis.every(heartbeat, this::beat);
      beat();
    }
  }

  /** One at a time: while Redis is slow, beats are left out. */
  private synchronized void beat() {
    if (!closed && beat.isDone()) {
      beat =
          redis
              .run(
                  BEAT,
                  List.of(WORKERS),
                  List.of(workerId, heartbeat.multipliedBy(SILENT_BEATS).toMillis()))
              .thenAccept(this::heard);
    }
  }

  private synchronized void heard(List<Object> answer) {
    List<String> before = live;
    boolean wasKnown = (Long) answer.getFirst() == 1;
    if (before != null && !wasKnown) {
      LOG.atInfo().log("Redis did not know this worker any more; the others are given time");
      remembered = before;
      rememberedUntilNanos = redis.nanoTime() + heartbeat.multipliedBy(SILENT_BEATS).toNanos();
    } else if (redis.nanoTime() - rememberedUntilNanos > 0) {
      remembered = List.of();
    }
    TreeSet<String> now = new TreeSet<>(remembered);
    for (Object worker : (List<?>) answer.get(1)) {
      now.add(RedisClients.text(worker));
    }
    List<String> after = List.copyOf(new ArrayList<>(now));
    if (!after.equals(before)) {
      LOG.atInfo().addKeyValue("workers", after).log("{} workers live", after.size());
    }
    live = after;
  }

  @Override
  public Optional<List<String>> live() {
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
      LOG.atInfo().log("Redis is away: the others notice by silence that this worker is gone");
    }
  }

  /** After a beat under way, which would put the entry back. */
  private synchronized CompletableFuture<?> leave() {
    if (closed || beats == null) {
      closed = true;
      return CompletableFuture.completedFuture(null);
    }
    closed = true;
    beats.cancel(false);
    return beat.handle((done, failure) -> null)
        .thenCompose(
            done ->
                redis.send(
                    commands -> commands.zrem(WORKERS, workerId.getBytes(StandardCharsets.UTF_8))));
  }
}
