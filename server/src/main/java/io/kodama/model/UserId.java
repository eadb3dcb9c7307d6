package io.kodama.model;

import java.util.Optional;

/**
 * A user id: a positive 64-bit number, ordered by creation time and serialized as a decimal string.
 *
 * @param value greater than zero
 */
public record UserId(long value) implements Comparable<UserId> {

  public UserId {
    if (value <= 0) {
      throw new IllegalArgumentException("user id must be positive: " + value);
    }
  }

  /** Parses an id. Returns empty if the text is not a valid id. */
  public static Optional<UserId> parse(String text) {
    return Ids.parse(text).map(UserId::new);
  }

  @Override
  public int compareTo(UserId other) {
    return Long.compare(value, other.value);
  }

  /** Returns the decimal wire form. */
  @Override
  public String toString() {
    return Long.toString(value);
  }
}
