package io.kodama.core.live;

import java.util.Locale;
import java.util.Optional;

/** Whether a room keeps an event for those who come later. */
public enum Keep {
  /** It passes by. */
  NO,
  /** The newest of its name, for a day. */
  LAST,
  /** The newest of its name from each connection, until that ends. */
  HERE;

  private final String wire = name().toLowerCase(Locale.ROOT);

  public String wire() {
    return wire;
  }

  /** What a client wrote; {@link #NO} cannot be written. */
  public static Optional<Keep> parse(String text) {
    return text.equals(LAST.wire)
        ? Optional.of(LAST)
        : text.equals(HERE.wire) ? Optional.of(HERE) : Optional.empty();
  }
}
