package io.kodama.model;

import java.util.Optional;

/**
 * A file id: a positive 64-bit number, ordered by creation time and serialized as a decimal string.
 *
 * @param value greater than zero
 */
public record FileId(long value) implements Comparable<FileId> {

  public FileId {
    if (value <= 0) {
      throw new IllegalArgumentException("file id must be positive: " + value);
    }
  }

  /** Parses an id. Returns empty if the text is not a valid id. */
  public static Optional<FileId> parse(String text) {
    return Ids.parse(text).map(FileId::new);
  }

  @Override
  public int compareTo(FileId other) {
    return Long.compare(value, other.value);
  }

  /** Returns the decimal wire form. */
  @Override
  public String toString() {
    return Long.toString(value);
  }
}
