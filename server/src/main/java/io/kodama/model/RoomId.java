package io.kodama.model;

import java.util.Optional;

/**
 * A room id: a positive 64-bit number, ordered by creation time and serialized as a decimal string.
 *
 * @param value greater than zero
 */
public record RoomId(long value) implements Comparable<RoomId> {

  public RoomId {
    if (value <= 0) {
      throw new IllegalArgumentException("room id must be positive: " + value);
    }
  }

  /** Parses an id. Returns empty if the text is not a valid id. */
  public static Optional<RoomId> parse(String text) {
    return Ids.parse(text).map(RoomId::new);
  }

  @Override
  public int compareTo(RoomId other) {
    return Long.compare(value, other.value);
  }

  /** Returns the decimal wire form. */
  @Override
  public String toString() {
    return Long.toString(value);
  }
}
