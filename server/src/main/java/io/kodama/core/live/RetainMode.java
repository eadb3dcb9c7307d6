package io.kodama.core.live;

import java.util.Locale;
import java.util.Optional;

/** Whether a room retains a live event for later subscribers. */
public enum RetainMode {
  /** The event is transient. */
  NO,
  /** The newest event of each name is retained for a day. */
  LAST,
  /**
   * The newest event of each name from each connection is retained until that connection closes.
   */
  HERE;

  private final String wire = name().toLowerCase(Locale.ROOT);

  public String wire() {
    return wire;
  }

  /** Parses the value sent by a client. {@link #NO} has no wire form. */
  public static Optional<RetainMode> parse(String text) {
    return text.equals(LAST.wire)
        ? Optional.of(LAST)
        : text.equals(HERE.wire) ? Optional.of(HERE) : Optional.empty();
  }
}
