package io.kodama.core.gateway.rooms;

import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.store.MentionStatus;
import io.kodama.core.store.MentionStatusStore;
import io.kodama.model.Message;
import io.kodama.model.UserId;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Sends {@code mention} frames. A client cannot determine whom {@code @here}, a group or an edited
 * {@code @all} mentions. The gateway reads that once for all its connections, and sends it ahead of
 * the message or change, so that the room's clients need no request. Thread-safe.
 */
record MentionSender(MentionStatusStore store) {

  /** Returns whether a new message must pass {@link #sendBeforeMessages}. Does not block. */
  static boolean precedesMessage(RoomFeed feed, Message message) {
    return feed.hasMentionSubscribers() && message.mentionsMany();
  }

  /** Returns whether a change must pass {@link #sendBeforeChanges}. Does not block. */
  static boolean precedesChange(RoomFeed feed, Message message) {
    return feed.hasMentionSubscribers() && feed.mentions().isOutdated(message);
  }

  /** Blocks. Call it before the messages are dispatched. */
  void sendBeforeMessages(RoomFeed feed, List<Message> messages) {
    for (Message message : messages) {
      if (precedesMessage(feed, message)) {
        // A new @all mentions every member who receives it.
        if (!message.extras().groupMentions().isEmpty() || message.revision().rev() > 0) {
          send(feed, message);
        }
        feed.mentions().record(message);
      }
    }
  }

  /**
   * Blocks. Call it for the changes that {@link #precedesChange} selects, before their dispatch.
   */
  void sendBeforeChanges(RoomFeed feed, List<Message> changed) {
    for (Message message : changed) {
      send(feed, message);
      feed.mentions().record(message);
    }
  }

  private void send(RoomFeed feed, Message message) {
    Map<UserId, MentionStatus> statuses = store.findMentioned(feed.roomId(), message.seq());
    Map<MentionStatus, byte[]> frames = new EnumMap<>(MentionStatus.class);
    for (MentionStatus status : MentionStatus.values()) {
      frames.put(
          status,
          ServerFrames.mention(
              feed.roomId(),
              message.seq(),
              message.userId(),
              message.placement().threadSeq(),
              status));
    }
    Consumer<RoomSubscription> send =
        subscription -> {
          if (subscription.wantsMentions()) {
            RoomConnection connection = subscription.connection();
            MentionStatus status = statuses.getOrDefault(connection.userId(), MentionStatus.NONE);
            connection.send(Objects.requireNonNull(frames.get(status)));
          }
        };
    for (LoopShard shard : feed.shards()) {
      shard.execute(() -> shard.forEachSubscription(feed.roomId(), send));
    }
  }
}
