package io.kodama.core.live.redis;

import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.RetainMode;
import io.kodama.core.live.RetainedValues;
import io.kodama.model.RoomId;
import io.kodama.platform.redis.LuaScript;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Stores retained values of both kinds as the servers up to 0.4.0 read them, and publishes the
 * events. It takes 17 commands for one event. Remove it when 0.4.0 can no longer join a cluster.
 */
final class OldFormatWriter {

  private static final LuaScript KEEP = LuaScript.load("live_keep");

  private OldFormatWriter() {}

  static CompletableFuture<?> write(LiveRedis redis, RoomId room, List<LiveEvent> events) {
    List<Object> arguments =
        new ArrayList<>(
            List.of(
                redis.channel(room),
                new LiveChannelMessage.Events(events).write(),
                redis.maxNames(),
                redis.maxBytes(),
                RetainedValues.TTL.toSeconds(),
                ServerLeases.DURATION.toSeconds()));
    for (LiveEvent event : events) {
      if (event.keep() != RetainMode.NO) {
        arguments.add(StoredValues.field(event));
        arguments.add(event.dataBytes());
        arguments.add(
            event.isRemoval() ? "" : new LiveChannelMessage.Events(List.of(event)).write());
      }
    }
    List<String> keys =
        List.of(redis.valuesKey(room), redis.agesKey(room), ServerLeases.key(redis.server()));
    return redis.shards().run(KEEP, keys, arguments);
  }
}
