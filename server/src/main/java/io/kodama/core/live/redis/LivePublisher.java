package io.kodama.core.live.redis;

import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.redis.RoomPublisher.Batch;
import io.kodama.model.RoomId;
import io.kodama.platform.capacity.HeapShare;
import io.lettuce.core.RedisException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Passes events to the publishers of their rooms. A share of the heap can wait for Redis, and
 * further events are rejected. Only {@link #publish} and {@link #flush} are thread-safe; the other
 * methods run on the I/O thread.
 */
final class LivePublisher {

  /** Takes the place of the values that the in-memory bus holds. */
  private static final long MAX_QUEUED_BYTES = HeapShare.LIVE_EVENT_BUS.bytes();

  private final LiveRedis redis;
  private final Consumer<RoomId> onOwnershipChange;
  private final Map<RoomId, RoomPublisher> rooms = new HashMap<>();
  private final AtomicLong queuedBytes = new AtomicLong();
  private final Set<CompletableFuture<Void>> unfinished = ConcurrentHashMap.newKeySet();

  LivePublisher(LiveRedis redis, Consumer<RoomId> onOwnershipChange) {
    this.redis = redis;
    this.onOwnershipChange = onOwnershipChange;
  }

  @SuppressWarnings("UndefinedEquals") // futures are compared by identity
  CompletableFuture<Void> publish(List<LiveEvent> events) {
    // A removal is small, and dropping it would leave its value until this server stops.
    if (queuedBytes.get() > MAX_QUEUED_BYTES && !events.stream().allMatch(LiveEvent::isRemoval)) {
      return CompletableFuture.failedFuture(
          new RedisException("too many live events are waiting for Redis"));
    }
    List<Batch> batches = split(events);
    long bytes = batches.stream().mapToLong(Batch::bytes).sum();
    CompletableFuture<Void> result =
        CompletableFuture.allOf(
            batches.stream().map(Batch::result).toArray(CompletableFuture<?>[]::new));
    queuedBytes.addAndGet(bytes);
    unfinished.add(result);
    result.whenComplete(
        (_, _) -> {
          queuedBytes.addAndGet(-bytes);
          unfinished.remove(result);
        });
    redis.shards().ioThread().execute(() -> batches.forEach(this::enqueue));
    return result;
  }

  /** Returns runs of events of one room, none much larger than a round. */
  private static List<Batch> split(List<LiveEvent> events) {
    List<Batch> batches = new ArrayList<>(1);
    int from = 0;
    int bytes = 0;
    for (int i = 0; i < events.size(); i++) {
      bytes += events.get(i).frame().length;
      if (i + 1 == events.size()
          || bytes >= RoomPublisher.ROUND_BYTES
          || !events.get(i + 1).roomId().equals(events.get(i).roomId())) {
        batches.add(
            new Batch(List.copyOf(events.subList(from, i + 1)), bytes, new CompletableFuture<>()));
        from = i + 1;
        bytes = 0;
      }
    }
    return batches;
  }

  private void enqueue(Batch batch) {
    rooms
        .computeIfAbsent(
            batch.events().getFirst().roomId(),
            room -> new RoomPublisher(redis, room, () -> onOwnershipChange.accept(room)))
        .add(batch);
  }

  Optional<RoomPublisher> find(RoomId room) {
    return Optional.ofNullable(rooms.get(room));
  }

  void forEachRoom(Consumer<RoomPublisher> action) {
    rooms.values().forEach(action);
  }

  void onHeartbeat() {
    rooms.values().removeIf(RoomPublisher::onHeartbeat);
  }

  /** Completes when the events published so far are sent, or fails them after the timeout. */
  CompletableFuture<Void> flush(Duration timeout) {
    return CompletableFuture.allOf(
        unfinished.stream()
            .map(result -> result.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS))
            .toArray(CompletableFuture<?>[]::new));
  }
}
