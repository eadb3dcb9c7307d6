package io.kodama.model;

import java.util.Optional;

/**
 * A message id: a positive 64-bit number, ordered by creation time and serialized as a decimal
 * string.
 *
 * @param value greater than zero
 */
public record MessageId(long value) implements Comparable<MessageId> {

  public MessageId {
    if (value <= 0) {
      throw new IllegalArgumentException("message id must be positive: " + value);
    }
  }

  /** Parses an id. Returns empty if the text is not a valid id. */
  public static Optional<MessageId> parse(String text) {
    return Ids.parse(text).map(MessageId::new);
  }

  @Override
  public int compareTo(MessageId other) {
    return Long.compare(value, other.value);
  }

  /** Returns the decimal wire form. */
  @Override
  public String toString() {
    return Long.toString(value);
  }
}
