package io.kodama.model;

import org.jspecify.annotations.Nullable;

/**
 * Where a message stands in its room, and which other one it answers. It stays as it was sent.
 *
 * @param quoteSeq the message that it answers
 * @param threadSeq the message that begins its thread; null when it stands in none
 * @param inRoom whether the room shows it too, and not only its thread
 * @param quiet whether nobody is to hear of it: it is not unread and rings no phone
 */
public record Placement(
    @Nullable Long quoteSeq, @Nullable Long threadSeq, boolean inRoom, boolean quiet) {

  /** Of a message that stands in the room and answers nothing. */
  public static final Placement PLAIN = new Placement(null, null, false, false);

  public Placement {
    inRoom = inRoom && threadSeq != null;
  }

  public boolean isPlain() {
    return equals(PLAIN);
  }

  /** Whether the room shows the message; otherwise only its thread does. */
  public boolean isShown() {
    return threadSeq == null || inRoom;
  }

  /** Whether the message is unread until a member has read it. */
  public boolean isCounted() {
    return isShown() && !quiet;
  }

  /**
   * Whether what it answers is in a room with so many messages. Since no {@code seq} is missing,
   * the newest one says it.
   */
  public boolean isWithin(long newestSeq) {
    return isWithin(quoteSeq, newestSeq) && isWithin(threadSeq, newestSeq);
  }

  private static boolean isWithin(@Nullable Long seq, long newestSeq) {
    return seq == null || (seq > 0 && seq <= newestSeq);
  }

  /** What is left of it when the message is deleted. */
  Placement deleted() {
    return isPlain() ? this : new Placement(null, threadSeq, inRoom, false);
  }
}
