package io.kodama.core.live.redis;

import io.kodama.core.live.Keep;
import io.kodama.core.live.KeptValues;
import io.kodama.core.live.LiveBus;
import io.kodama.core.live.LiveEvent;
import io.kodama.model.RoomId;
import io.kodama.platform.redis.LuaScript;
import io.kodama.platform.redis.RedisClients;
import io.lettuce.core.RedisException;
import io.lettuce.core.SetArgs;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Live events over Redis pub/sub. Only servers that watch a room hear of it; nothing passes the
 * channels of messages. Any thread; nothing blocks but {@link #open}. The receiver is called by
 * Redis' I/O threads.
 *
 * <p>While Redis is away events are lost and nothing is kept; when it is back each room is asked
 * for anew, and so it is when a server that had something to do with it is gone.
 *
 * <table>
 * <caption>Keys and channels, all beginning with {@code kodama:live:}</caption>
 * <tr><th>key</th><th>holds</th><th>lives</th></tr>
 * <tr><td>{@code kept:<room>}</td><td>hash: value → {@link Word.Events} with its event, after eight
 *     digits with the bytes of its data; the bytes of all under the empty field</td><td>a day after
 *     the last change</td></tr>
 * <tr><td>{@code age:<room>}</td><td>sorted set: value → when it was set</td><td>the same</td></tr>
 * <tr><td>{@code watchers:<room>}</td><td>hash: server → how many connections watch there</td>
 *     <td>a day</td></tr>
 * <tr><td>{@code server:<id>}</td><td>that the server is there</td><td>15 s, renewed every 5</td>
 *     </tr>
 * <tr><td>{@code room:<room>}</td><td>channel of a room: {@link Word}s</td><td>not kept</td></tr>
 * </table>
 */
public final class RedisLiveBus implements LiveBus {

  private static final Logger LOG = LoggerFactory.getLogger(RedisLiveBus.class);
  private static final LuaScript KEEP = LuaScript.named("live_keep");
  private static final LuaScript ENTER = LuaScript.named("live_enter");
  private static final LuaScript COUNT = LuaScript.named("live_count");

  private static final String PREFIX = "kodama:live:";
  private static final String CHANNEL = PREFIX + "room:";

  private static final Duration BEAT = Duration.ofSeconds(5);
  private static final Duration LEASE = Duration.ofSeconds(15);
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  /** What a beat writes; {@code live_keep.lua} writes something else where there is nothing. */
  private static final byte[] HERE = "here".getBytes(StandardCharsets.US_ASCII);

  /** Of events that are told in one go. */
  private static final int MAX_BYTES = 256 * 1024;

  private final RedisClients redis;
  private final String server;
  private final int maxNames;
  private final int maxBytes;
  private final Map<RoomId, HeardRoom> rooms = new ConcurrentHashMap<>();
  private final AtomicLong marks = new AtomicLong();
  private volatile @Nullable Receiver receiver;
  private volatile @Nullable StatefulRedisPubSubConnection<String, byte[]> channels;
  private volatile @Nullable Future<?> beats;

  /**
   * @param redis not closed by this
   * @param server as the ids of its connections begin
   * @param maxNames that a room keeps
   * @param maxBytes of data that a room keeps
   */
  public RedisLiveBus(RedisClients redis, String server, int maxNames, int maxBytes) {
    this.redis = redis;
    this.server = server;
    this.maxNames = maxNames;
    this.maxBytes = maxBytes;
  }

  /** Blocks until connected, as {@link RedisClients#subscriptions} does. */
  @Override
  public void open(Receiver opened) {
    receiver = opened;
    StatefulRedisPubSubConnection<String, byte[]> connection = redis.subscriptions();
    connection.addListener(
        new RedisPubSubAdapter<>() {
          @Override
          public void message(String channel, byte[] message) {
            roomOf(channel)
                .flatMap(
                    room -> Word.read(room.roomId(), message).map(word -> new Heard(room, word)))
                .ifPresent(heard -> heard.room().hear(heard.word()));
          }

          // Also when Redis was away: what was said meanwhile is lost.
          @Override
          public void subscribed(String channel, long count) {
            roomOf(channel).ifPresent(RedisLiveBus.this::enterAfterGap);
          }
        });
    channels = connection;
    sayHere().whenComplete(RedisLiveBus::note);
    beats = redis.every(BEAT, this::beat);
  }

  private record Heard(HeardRoom room, Word word) {}

  private Optional<HeardRoom> roomOf(String channel) {
    return RoomId.parse(channel.substring(CHANNEL.length())).map(rooms::get);
  }

  @Override
  public void watch(RoomId roomId, int watchers) {
    Receiver told = receiver;
    if (told != null) {
      rooms.put(roomId, new HeardRoom(roomId, server, told, watchers));
      subscribe(List.of(roomId));
    }
  }

  private void subscribe(List<RoomId> some) {
    StatefulRedisPubSubConnection<String, byte[]> connection = channels;
    if (connection == null || some.isEmpty()) {
      return;
    }
    try {
      connection
          .async()
          .subscribe(some.stream().map(room -> CHANNEL + room).toArray(String[]::new));
    } catch (RedisException e) {
      LOG.atDebug().setCause(e).log("live rooms are subscribed to later");
    }
  }

  @Override
  public void unwatch(RoomId roomId) {
    rooms.remove(roomId);
    StatefulRedisPubSubConnection<String, byte[]> connection = channels;
    if (connection != null) {
      try {
        connection.async().unsubscribe(CHANNEL + roomId);
      } catch (RedisException e) {
        LOG.atDebug().setCause(e).log("a live room is heard a little longer");
      }
    }
    tellCount(roomId, 0);
  }

  @Override
  public void count(RoomId roomId, int watchers) {
    HeardRoom room = rooms.get(roomId);
    if (room != null && room.watchers() != watchers) {
      room.count(watchers);
      tellCount(roomId, watchers);
    }
  }

  private void tellCount(RoomId roomId, int watchers) {
    redis
        .run(
            COUNT,
            List.of(PREFIX + "watchers:" + roomId),
            List.of(
                server,
                watchers,
                CHANNEL + roomId,
                new Word.Count(server, watchers).write(),
                KeptValues.LIFE.toSeconds()))
        .whenComplete(RedisLiveBus::note);
  }

  private void enterAfterGap(HeardRoom room) {
    room.missSome();
    enter(room);
  }

  private void enter(HeardRoom room) {
    RoomId roomId = room.roomId();
    long mark = marks.incrementAndGet() ^ ((long) server.hashCode() << 32);
    room.ask(mark);
    redis
        .run(
            ENTER,
            List.of(
                PREFIX + "kept:" + roomId, PREFIX + "age:" + roomId, PREFIX + "watchers:" + roomId),
            List.of(
                server,
                room.watchers(),
                CHANNEL + roomId,
                new Word.Mark(mark).write(),
                KeptValues.LIFE.toSeconds(),
                KeptValues.LIFE.toSeconds()))
        .thenAccept(answer -> room.answered(mark, kept(roomId, answer), counts(answer)))
        .whenComplete(RedisLiveBus::note);
  }

  private static List<LiveEvent> kept(RoomId roomId, List<Object> answer) {
    List<LiveEvent> kept = new ArrayList<>();
    for (Object value : (List<?>) answer.get(0)) {
      if (Word.read(roomId, (byte[]) value).orElse(null) instanceof Word.Events(var events)) {
        kept.addAll(events);
      }
    }
    return kept;
  }

  private static Map<String, Integer> counts(List<Object> answer) {
    List<?> flat = (List<?>) answer.get(1);
    Map<String, Integer> counts = new HashMap<>();
    for (int i = 0; i + 1 < flat.size(); i += 2) {
      counts.put(
          RedisClients.text(flat.get(i)), Integer.parseInt(RedisClients.text(flat.get(i + 1))));
    }
    return counts;
  }

  @Override
  public CompletionStage<Void> publish(List<LiveEvent> events) {
    List<CompletableFuture<?>> told = new ArrayList<>();
    int from = 0;
    int bytes = 0;
    for (int i = 0; i < events.size(); i++) {
      LiveEvent event = events.get(i);
      boolean isOther = !event.roomId().equals(events.get(from).roomId());
      if (isOther || (i > from && bytes + event.frame().length > MAX_BYTES)) {
        told.add(tell(events.subList(from, i)));
        from = i;
        bytes = 0;
      }
      bytes += event.frame().length;
    }
    if (from < events.size()) {
      told.add(tell(events.subList(from, events.size())));
    }
    return CompletableFuture.allOf(told.toArray(CompletableFuture<?>[]::new));
  }

  /** All go over one connection, so that they arrive in order. */
  private CompletableFuture<?> tell(List<LiveEvent> events) {
    RoomId roomId = events.getFirst().roomId();
    byte[] word = new Word.Events(events).write();
    List<LiveEvent> kept = events.stream().filter(event -> event.keep() != Keep.NO).toList();
    if (kept.isEmpty()) {
      return redis.send(commands -> commands.publish(CHANNEL + roomId, word));
    }
    List<Object> arguments =
        new ArrayList<>(
            List.of(
                CHANNEL + roomId,
                word,
                maxNames,
                maxBytes,
                KeptValues.LIFE.toSeconds(),
                LEASE.toSeconds()));
    for (LiveEvent event : kept) {
      arguments.add(field(event));
      arguments.add(event.dataBytes());
      arguments.add(event.isGone() ? "" : new Word.Events(List.of(event)).write());
    }
    return redis.runInOrder(
        KEEP,
        List.of(PREFIX + "kept:" + roomId, PREFIX + "age:" + roomId, PREFIX + "server:" + server),
        arguments);
  }

  private static String field(LiveEvent event) {
    return event.keep() == Keep.HERE
        ? "h" + event.name() + "\n" + event.from()
        : "l" + event.name();
  }

  /**
   * Says that this server is there, and looks after rooms that lack an answer or a server. When
   * Redis does not know it from the last time, it has lost its memory, or this server stood still
   * for longer than its lease: then every room may stand otherwise.
   */
  private void beat() {
    sayHere()
        .thenAccept(
            before -> {
              if (!Arrays.equals(before, HERE)) {
                rooms.values().forEach(this::enter);
              }
            })
        .whenComplete(RedisLiveBus::note);
    List<RoomId> silent = new ArrayList<>();
    Set<String> others = new HashSet<>();
    rooms.forEach(
        (roomId, room) -> {
          if (room.waitsFor(PATIENCE.toNanos())) {
            silent.add(roomId);
          }
          others.addAll(room.others());
        });
    subscribe(silent);
    others.forEach(this::lookFor);
  }

  /** Completes with what the last beat said, if that is still known. */
  private CompletableFuture<byte[]> sayHere() {
    return redis.send(
        commands -> commands.setGet(PREFIX + "server:" + server, HERE, SetArgs.Builder.ex(LEASE)));
  }

  private void lookFor(String other) {
    redis
        .send(commands -> commands.get(PREFIX + "server:" + other))
        .thenAccept(
            found -> {
              if (found == null) {
                rooms.values().stream()
                    .filter(room -> room.others().contains(other))
                    .forEach(this::enter);
              }
            })
        .whenComplete(RedisLiveBus::note);
  }

  private static void note(@Nullable Object done, @Nullable Throwable failure) {
    if (failure != null) {
      LOG.atDebug().setCause(failure).log("Redis is away for live events");
    }
  }

  @Override
  public void close() {
    Future<?> beating = beats;
    if (beating != null) {
      beating.cancel(false);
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
