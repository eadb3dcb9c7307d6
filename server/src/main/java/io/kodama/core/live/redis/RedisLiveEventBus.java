package io.kodama.core.live.redis;

import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.LiveEventBus;
import io.kodama.core.live.RetainedValues;
import io.kodama.model.RoomId;
import io.kodama.platform.redis.LuaScript;
import io.kodama.platform.redis.RedisClients;
import io.kodama.platform.runtime.LogThrottle;
import io.lettuce.core.RedisException;
import io.lettuce.core.SetArgs;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The live event bus on Redis pub/sub. Only servers that subscribe to a room receive its events, on
 * channels separate from those of messages. Thread-safe; only {@link #open} blocks. The receiver is
 * called on Redis I/O threads.
 *
 * <p>While Redis is unavailable, events are lost, except for the latest per-connection values. Each
 * room's state is reloaded when Redis is back, and when a server involved in the room disappears.
 *
 * <table>
 * <caption>Keys and channels, all prefixed with {@code kodama:live:}</caption>
 * <tr><th>key</th><th>content</th><th>TTL</th></tr> <tr><td>{@code kept:<room>}</td><td>hash: value
 * key → eight digits with the data length, then {@link LiveChannelMessage.Events} with the event; the empty field
 * holds the total bytes</td><td>a day after the last change</td></tr> <tr><td>{@code
 * age:<room>}</td><td>sorted set: value key → when it was set</td><td>the same</td></tr>
 * <tr><td>{@code watchers:<room>}</td><td>hash: server → number of subscribers</td> <td>a
 * day</td></tr> <tr><td>{@code server:<id>}</td><td>the server's heartbeat</td><td>15 s, renewed
 * every 5 s</td> </tr> <tr><td>{@code room:<room>}</td><td>the room's channel, carrying {@link
 * LiveChannelMessage}s</td><td>not stored</td></tr> </table>
 */
public final class RedisLiveEventBus implements LiveEventBus {

  private static final Logger LOG = LoggerFactory.getLogger(RedisLiveEventBus.class);
  private static final LuaScript ENTER = LuaScript.load("live_enter");
  private static final LuaScript COUNT = LuaScript.load("live_count");

  static final String PREFIX = "kodama:live:";
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(5);
  static final Duration LEASE = Duration.ofSeconds(15);
  private static final Duration SNAPSHOT_TIMEOUT = Duration.ofSeconds(3);

  /**
   * The value that a heartbeat writes. If the key is missing, {@code live_keep.lua} writes a
   * different one.
   */
  private static final byte[] HEARTBEAT_VALUE = "here".getBytes(StandardCharsets.US_ASCII);

  private final RedisClients redis;
  private final String channelPrefix;
  private final String server;
  private final RestoringPublisher publisher;
  private final Map<RoomId, RedisLiveSubscription> rooms = new ConcurrentHashMap<>();
  private final LogThrottle overdueLog = new LogThrottle();
  private final AtomicLong marks = new AtomicLong();
  private final AtomicBoolean renewalFailed = new AtomicBoolean();
  private volatile @Nullable Receiver receiver;
  private volatile @Nullable StatefulRedisPubSubConnection<String, byte[]> channels;
  private volatile @Nullable Future<?> heartbeatTask;

  /**
   * @param redis not closed by this object
   * @param server the prefix of this server's connection ids
   * @param maxNames the maximum number of retained values per room
   * @param maxBytes the maximum bytes of retained data per room
   */
  public RedisLiveEventBus(RedisClients redis, String server, int maxNames, int maxBytes) {
    this.redis = redis;
    this.channelPrefix = redis.channel("live:room:");
    this.server = server;
    this.publisher =
        new RestoringPublisher(
            new RedisLivePublisher(redis, channelPrefix, server, maxNames, maxBytes), 2 * maxNames);
  }

  /** Blocks until connected, like {@link RedisClients#openPubSubConnection}. */
  @Override
  public void open(Receiver opened) {
    receiver = opened;
    StatefulRedisPubSubConnection<String, byte[]> connection = redis.openPubSubConnection();
    connection.addListener(
        new RedisPubSubAdapter<>() {
          @Override
          public void message(String channel, byte[] message) {
            roomOf(channel)
                .flatMap(
                    room ->
                        LiveChannelMessage.read(room.roomId(), message)
                            .map(word -> new Received(room, word)))
                .ifPresent(received -> received.room().onMessage(received.word()));
          }

          // Also called after a Redis outage, during which events were lost.
          @Override
          public void subscribed(String channel, long count) {
            roomOf(channel).ifPresent(RedisLiveEventBus.this::resyncAfterGap);
          }
        });
    channels = connection;
    renewLease().whenComplete(RedisLiveEventBus::logFailure);
    heartbeatTask = redis.every(HEARTBEAT_INTERVAL, this::heartbeat);
  }

  private record Received(RedisLiveSubscription room, LiveChannelMessage word) {}

  private Optional<RedisLiveSubscription> roomOf(String channel) {
    return RoomId.parse(channel.substring(channelPrefix.length())).map(rooms::get);
  }

  @Override
  public void watch(RoomId roomId, int watchers) {
    Receiver told = receiver;
    if (told != null) {
      rooms.put(roomId, new RedisLiveSubscription(roomId, server, told, watchers));
      subscribe(List.of(roomId));
    }
  }

  private void subscribe(List<RoomId> roomIds) {
    StatefulRedisPubSubConnection<String, byte[]> connection = channels;
    if (connection == null || roomIds.isEmpty()) {
      return;
    }
    try {
      connection
          .async()
          .subscribe(roomIds.stream().map(room -> channelPrefix + room).toArray(String[]::new));
    } catch (RedisException e) {
      LOG.atDebug().setCause(e).log("Failed to subscribe to live events, will retry");
    }
  }

  @Override
  public void unwatch(RoomId roomId) {
    rooms.remove(roomId);
    StatefulRedisPubSubConnection<String, byte[]> connection = channels;
    if (connection != null) {
      try {
        connection.async().unsubscribe(channelPrefix + roomId);
      } catch (RedisException e) {
        LOG.atDebug().setCause(e).log("Failed to unsubscribe from a room's live events");
      }
    }
    publishCount(roomId, 0);
  }

  @Override
  public void setSubscriberCount(RoomId roomId, int watchers) {
    RedisLiveSubscription room = rooms.get(roomId);
    if (room != null && room.watchers() != watchers) {
      room.setWatchers(watchers);
      publishCount(roomId, watchers);
    }
  }

  private void publishCount(RoomId roomId, int watchers) {
    redis
        .run(
            COUNT,
            List.of(PREFIX + "watchers:" + roomId),
            List.of(
                server,
                watchers,
                channelPrefix + roomId,
                new LiveChannelMessage.Count(server, watchers).write(),
                RetainedValues.TTL.toSeconds()))
        .whenComplete(RedisLiveEventBus::logFailure);
  }

  private void resyncAfterGap(RedisLiveSubscription room) {
    room.markStale();
    resync(room);
  }

  private void resync(RedisLiveSubscription room) {
    RoomId roomId = room.roomId();
    long mark = marks.incrementAndGet() ^ ((long) server.hashCode() << 32);
    room.beginSnapshot(mark);
    redis
        .run(
            ENTER,
            List.of(
                PREFIX + "kept:" + roomId, PREFIX + "age:" + roomId, PREFIX + "watchers:" + roomId),
            List.of(
                server,
                room.watchers(),
                channelPrefix + roomId,
                new LiveChannelMessage.Mark(mark).write(),
                RetainedValues.TTL.toSeconds(),
                RetainedValues.TTL.toSeconds()))
        .thenAccept(
            response ->
                room.onSnapshot(mark, parseRetained(roomId, response), parseCounts(response)))
        .whenComplete(RedisLiveEventBus::logFailure);
  }

  private static List<LiveEvent> parseRetained(RoomId roomId, List<Object> response) {
    List<LiveEvent> retained = new ArrayList<>();
    for (Object value : (List<?>) response.get(0)) {
      if (LiveChannelMessage.read(roomId, (byte[]) value).orElse(null)
          instanceof LiveChannelMessage.Events(var events)) {
        retained.addAll(events);
      }
    }
    return retained;
  }

  private static Map<String, Integer> parseCounts(List<Object> response) {
    List<?> flat = (List<?>) response.get(1);
    Map<String, Integer> counts = new HashMap<>();
    for (int i = 0; i + 1 < flat.size(); i += 2) {
      counts.put(
          RedisClients.text(flat.get(i)), Integer.parseInt(RedisClients.text(flat.get(i + 1))));
    }
    return counts;
  }

  @Override
  public CompletionStage<Void> publish(List<LiveEvent> events) {
    return publisher.publish(events);
  }

  /**
   * Renews this server's lease, and resynchronizes rooms whose snapshot is overdue or whose remote
   * server is gone.
   */
  private void heartbeat() {
    renewLease().whenComplete(this::onRenewal).whenComplete(RedisLiveEventBus::logFailure);
    List<RoomId> overdue = new ArrayList<>();
    Set<String> others = new HashSet<>();
    rooms.forEach(
        (roomId, room) -> {
          if (room.isSnapshotOverdue(SNAPSHOT_TIMEOUT.toNanos())) {
            overdue.add(roomId);
          }
          others.addAll(room.remoteServers());
        });
    if (!overdue.isEmpty() && overdueLog.isDue()) {
      LOG.warn(
          "Redis has not returned the live events of {} rooms; subscribing again", overdue.size());
    }
    subscribe(overdue);
    others.forEach(this::resyncIfGone);
  }

  /**
   * If the previous heartbeat is missing, Redis has lost its data, or the lease expired and other
   * servers may have removed this server's values. A renewal whose reply was lost can hide either
   * case.
   */
  private void onRenewal(byte @Nullable [] before, @Nullable Throwable failure) {
    if (failure != null) {
      renewalFailed.set(true);
    } else if (renewalFailed.getAndSet(false) || !Arrays.equals(before, HEARTBEAT_VALUE)) {
      publisher.restoreAll();
      rooms.values().forEach(this::resync);
    } else {
      publisher.retryFailed();
    }
  }

  /** Completes with the previous value of the heartbeat key, if it still exists. */
  private CompletableFuture<byte[]> renewLease() {
    return redis.send(
        commands ->
            commands.setGet(
                PREFIX + "server:" + server, HEARTBEAT_VALUE, SetArgs.Builder.ex(LEASE)));
  }

  private void resyncIfGone(String other) {
    redis
        .send(commands -> commands.get(PREFIX + "server:" + other))
        .thenAccept(
            found -> {
              if (found == null) {
                rooms.values().stream()
                    .filter(room -> room.remoteServers().contains(other))
                    .forEach(this::resync);
              }
            })
        .whenComplete(RedisLiveEventBus::logFailure);
  }

  private static void logFailure(@Nullable Object done, @Nullable Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof RedisException
        || cause instanceof IOException
        || cause instanceof CancellationException) {
      LOG.atDebug().setCause(cause).log("Redis is unavailable for live events");
    } else if (cause != null) {
      LOG.error("Failed to apply a response from Redis to live events", cause);
    }
  }

  @Override
  public void close() {
    Future<?> task = heartbeatTask;
    if (task != null) {
      task.cancel(false);
    }
    Set.copyOf(rooms.keySet()).forEach(this::unwatch);
    if (receiver != null) {
      redis.send(commands -> commands.expire(PREFIX + "server:" + server, 0));
    }
    receiver = null;
    StatefulRedisPubSubConnection<String, byte[]> connection = channels;
    if (connection != null) {
      connection.closeAsync();
    }
  }
}
