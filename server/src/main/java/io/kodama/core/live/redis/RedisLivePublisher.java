package io.kodama.core.live.redis;

import static io.kodama.core.live.redis.RedisLiveEventBus.LEASE;
import static io.kodama.core.live.redis.RedisLiveEventBus.PREFIX;

import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.RetainMode;
import io.kodama.core.live.RetainedValues;
import io.kodama.model.RoomId;
import io.kodama.platform.redis.LuaScript;
import io.kodama.platform.redis.RedisClients;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Writes live events to their rooms' channels and retained values. Thread-safe and non-blocking.
 */
record RedisLivePublisher(
    RedisClients redis, String channelPrefix, String server, int maxNames, int maxBytes) {

  private static final LuaScript KEEP = LuaScript.load("live_keep");

  /** Maximum bytes of events in one publish. */
  private static final int MAX_BATCH_BYTES = 256 * 1024;

  boolean isReady() {
    return redis.isReady();
  }

  CompletableFuture<Void> publish(List<LiveEvent> events) {
    List<CompletableFuture<?>> results = new ArrayList<>();
    int from = 0;
    int bytes = 0;
    for (int i = 0; i < events.size(); i++) {
      LiveEvent event = events.get(i);
      boolean isOtherRoom = !event.roomId().equals(events.get(from).roomId());
      if (isOtherRoom || (i > from && bytes + event.frame().length > MAX_BATCH_BYTES)) {
        results.add(publishBatch(events.subList(from, i)));
        from = i;
        bytes = 0;
      }
      bytes += event.frame().length;
    }
    if (from < events.size()) {
      results.add(publishBatch(events.subList(from, events.size())));
    }
    return CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new));
  }

  /** All events use one connection, which preserves their order. */
  private CompletableFuture<?> publishBatch(List<LiveEvent> events) {
    RoomId roomId = events.getFirst().roomId();
    byte[] message = new LiveChannelMessage.Events(events).write();
    List<LiveEvent> retained =
        events.stream().filter(event -> event.keep() != RetainMode.NO).toList();
    if (retained.isEmpty()) {
      return redis.send(commands -> commands.publish(channelPrefix + roomId, message));
    }
    List<Object> arguments =
        new ArrayList<>(
            List.of(
                channelPrefix + roomId,
                message,
                maxNames,
                maxBytes,
                RetainedValues.TTL.toSeconds(),
                LEASE.toSeconds()));
    for (LiveEvent event : retained) {
      arguments.add(field(event));
      arguments.add(event.dataBytes());
      arguments.add(event.isRemoval() ? "" : new LiveChannelMessage.Events(List.of(event)).write());
    }
    return redis.runInOrder(
        KEEP,
        List.of(PREFIX + "kept:" + roomId, PREFIX + "age:" + roomId, PREFIX + "server:" + server),
        arguments);
  }

  private static String field(LiveEvent event) {
    return event.keep() == RetainMode.HERE
        ? "h" + event.name() + "\n" + event.from()
        : "l" + event.name();
  }
}
