package io.kodama.model;

import org.jspecify.annotations.Nullable;

/**
 * A message's thread, quote and visibility in its room. Fixed when the message is sent.
 *
 * @param quoteSeq the quoted message
 * @param threadSeq the root message of its thread; null if it is not in a thread
 * @param inRoom whether a thread reply is also shown in the room
 * @param quiet whether it is silent: it is not counted as unread and triggers no notification
 */
public record Placement(
    @Nullable Long quoteSeq, @Nullable Long threadSeq, boolean inRoom, boolean quiet) {

  /** The placement of a top-level message that is not a reply. */
  public static final Placement PLAIN = new Placement(null, null, false, false);

  public Placement {
    inRoom = inRoom && threadSeq != null;
  }

  public boolean isPlain() {
    return equals(PLAIN);
  }

  /**
   * Returns true if the message is shown in the room, and false if it is shown only in its thread.
   */
  public boolean isShownInRoom() {
    return threadSeq == null || inRoom;
  }

  /** Returns true if the message counts as unread until a member reads it. */
  public boolean countsAsUnread() {
    return isShownInRoom() && !quiet;
  }

  /**
   * Returns true if the referenced messages exist in a room with this newest sequence number. This
   * suffices because {@code seq} has no gaps.
   */
  public boolean isWithin(long newestSeq) {
    return isWithin(quoteSeq, newestSeq) && isWithin(threadSeq, newestSeq);
  }

  private static boolean isWithin(@Nullable Long seq, long newestSeq) {
    return seq == null || (seq > 0 && seq <= newestSeq);
  }

  /** Returns the placement that remains after the message is deleted. */
  Placement deleted() {
    return isPlain() ? this : new Placement(null, threadSeq, inRoom, false);
  }
}
