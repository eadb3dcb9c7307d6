package io.kodama.bench.workday;

import java.util.List;
import java.util.stream.Stream;

/**
 * A room and its stored history. The history consists of blocks of 11 messages, each with one
 * thread of two replies, so 18 % of the messages are replies. Immutable.
 *
 * @param number the index among all rooms
 * @param slot the index among the rooms of each member; 0 for the channel with all users
 * @param members the user numbers
 * @param history the number of stored messages, which is also the last stored {@code seq}
 */
record TeamRoom(int number, int slot, List<Integer> members, int history) {

  static final int BLOCK_SIZE = 11;

  /** The one-based positions of a thread's messages in their block. */
  static final int ROOT = 3;

  static final int FIRST_REPLY = 5;
  static final int LAST_REPLY = 8;

  /** Room IDs are consecutive, and as long as those that the server generates. */
  static final long FIRST_ID = 10_000_000_000_000L;

  /** Unread messages at the start fit on the page that the web app loads first. */
  private static final int MAX_UNREAD = 50;

  /** A room gets one message for this many members between two visits of a member. */
  private static final double MEMBERS_PER_UNREAD = 7.2;

  long id() {
    return FIRST_ID + number;
  }

  boolean isEveryone() {
    return slot == 0;
  }

  /** Returns the number of threads in the history. An incomplete last block has none. */
  int threads() {
    return history / BLOCK_SIZE;
  }

  static long rootSeq(int thread) {
    return (long) thread * BLOCK_SIZE + ROOT;
  }

  static long lastReplySeq(long root) {
    return root - ROOT + LAST_REPLY;
  }

  /** Returns the user number of a stored message's author. */
  int author(long seq) {
    return members.get((int) (hash(seq) % members.size()));
  }

  /** Returns the authors of a stored message and of its stored replies, who follow its thread. */
  List<Integer> followers(long seq) {
    boolean hasReplies = seq % BLOCK_SIZE == ROOT && seq / BLOCK_SIZE < threads();
    return hasReplies
        ? Stream.of(ROOT, FIRST_REPLY, LAST_REPLY)
            .map(position -> author(seq - ROOT + position))
            .distinct()
            .toList()
        : List.of(author(seq));
  }

  /** Returns a member's read marker at the start. At least one message is unread. */
  long initialReadSeq(int user) {
    int range = (int) Math.min(MAX_UNREAD, 1 + 2 * members.size() / MEMBERS_PER_UNREAD);
    return Math.max(0, history - 1 - hash(~user) % range);
  }

  private long hash(long value) {
    long mixed = (value + ((long) number << 32)) * 0x9E3779B97F4A7C15L;
    return ((mixed ^ (mixed >>> 29)) * 0xBF58476D1CE4E5B9L) >>> 33;
  }
}
