package io.kodama.model;

import java.util.Optional;

/**
 * The id of a file: a positive 64-bit number, ordered by time of creation, written as a decimal
 * string on every wire.
 *
 * @param value greater than zero
 */
public record FileId(long value) implements Comparable<FileId> {

  public FileId {
    if (value <= 0) {
      throw new IllegalArgumentException("file id must be positive: " + value);
    }
  }

  /** The id that a text names, or nothing when no file can have such an id. */
  public static Optional<FileId> parse(String text) {
    return Ids.parse(text).map(FileId::new);
  }

  @Override
  public int compareTo(FileId other) {
    return Long.compare(value, other.value);
  }

  /** The decimal form that stands on the wire. */
  @Override
  public String toString() {
    return Long.toString(value);
  }
}
