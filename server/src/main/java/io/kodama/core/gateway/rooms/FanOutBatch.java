package io.kodama.core.gateway.rooms;

import io.kodama.core.store.MessageChangeStore.OwnReaction;
import io.kodama.model.Message;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects outbound frames and submits them as one task per affected event loop. Not thread-safe.
 */
final class FanOutBatch {

  private final Map<LoopShard, List<RoomFrame>> roomFrames = new HashMap<>();

  /**
   * @param reactions the reactions that the message received before it arrived here, and possibly
   *     those to other messages
   */
  void add(
      RoomFeed feed, Message message, List<OwnReaction> reactions, @Nullable Instant committedAt) {
    LoopShard[] shards = feed.shards();
    if (shards.length > 0) {
      add(shards, RoomFrame.message(message, reactions, committedAt));
    }
  }

  void add(RoomFeed feed, RoomFrame roomFrame) {
    add(feed.shards(), roomFrame);
  }

  private void add(LoopShard[] shards, RoomFrame roomFrame) {
    for (LoopShard shard : shards) {
      roomFrames.computeIfAbsent(shard, s -> new ArrayList<>()).add(roomFrame);
    }
  }

  void send() {
    roomFrames.forEach((shard, list) -> shard.execute(() -> shard.deliver(list)));
  }
}
