package io.kodama.model;

import java.util.Optional;

/**
 * The id of a file that arrives in parts, while it does: a positive 64-bit number, written as a
 * decimal string on every wire. The file gets one of its own.
 *
 * @param value greater than zero
 */
public record UploadId(long value) {

  public UploadId {
    if (value <= 0) {
      throw new IllegalArgumentException("upload id must be positive: " + value);
    }
  }

  /** The id that a text names, or nothing when no upload can have such an id. */
  public static Optional<UploadId> parse(String text) {
    return Ids.parse(text).map(UploadId::new);
  }

  /** The decimal form that stands on the wire. */
  @Override
  public String toString() {
    return Long.toString(value);
  }
}
