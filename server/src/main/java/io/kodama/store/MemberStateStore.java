package io.kodama.store;

import io.kodama.message.RoomId;
import io.kodama.message.UserId;
import io.kodama.store.DeviceStore.RoomWishes;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A member's unread mentions, unread threads and notification settings in each room.
 *
 * <p>A mention is unread from when it is sent, or added by an edit, until it is marked as read
 * here. The read markers of rooms and threads do not affect it. A user's own messages never count.
 */
public interface MemberStateStore {

  /** The maximum number of unread mentions that are returned for one room. */
  int MAX_MENTIONS = 100;

  /**
   * @param userId the author; null for a message of an earlier release that is in Cassandra
   * @param threadSeq the first message of the thread, if the mention is in a reply
   */
  record UnreadMention(long seq, @Nullable UserId userId, @Nullable Long threadSeq) {}

  /**
   * @param mentions newest first
   * @param unreadThreads the number of followed threads that have unread replies
   */
  record MemberState(List<UnreadMention> mentions, long unreadThreads, RoomWishes notifications) {}

  /** Returns the user's state in each of these rooms of which the user is a member. */
  Map<RoomId, MemberState> states(UserId user, Collection<RoomId> rooms);

  /** Marks the mentions in these messages as read. Ignores messages without an unread mention. */
  void readMentions(RoomId room, UserId user, Collection<Long> seqs);

  /** Marks all mentions in the room and its threads as read. */
  void readAllMentions(RoomId room, UserId user);

  /** Marks the mentions from this message on as unread, except those that only a thread shows. */
  void unreadMentions(RoomId room, UserId user, long fromSeq);
}
