package io.kodama.client;

/**
 * Tracks a reader's position in one room. The reader has every message up to the position, and the
 * cursor classifies each further message. Use it to process a room exactly once, in order and
 * without gaps, whatever the source of the messages. Not thread-safe.
 */
public final class SeqCursor {

  /** The position of a message relative to the cursor. */
  public enum Place {
    /** The reader already has the message. */
    PAST,
    /** The message is the next one, and the cursor has advanced to it. */
    NEXT,
    /** Earlier messages are missing. */
    AHEAD
  }

  private long position;
  private long newest;

  /**
   * @param position the {@code seq} up to which messages were received or should be skipped
   */
  public SeqCursor(long position) {
    moveTo(position);
  }

  /** Returns the last {@code seq} accepted. */
  public long position() {
    return position;
  }

  /** Advances the cursor if the message is the next one, and records that it exists. */
  public Place take(long seq) {
    heardOf(seq);
    if (seq <= position) {
      return Place.PAST;
    }
    if (seq > position + 1) {
      return Place.AHEAD;
    }
    position = seq;
    return Place.NEXT;
  }

  /** Records that the room has messages up to this {@code seq}. */
  public void heardOf(long seq) {
    newest = Math.max(newest, seq);
  }

  /** Returns whether the room is known to have messages after the position. */
  public boolean isBehind() {
    return newest > position;
  }

  /** Moves the cursor forward or backward, and discards the knowledge of later messages. */
  public void moveTo(long seq) {
    position = seq;
    newest = seq;
  }
}
