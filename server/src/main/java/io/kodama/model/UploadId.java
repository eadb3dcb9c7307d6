package io.kodama.model;

import java.util.Optional;

/**
 * The id of a resumable upload in progress: a positive 64-bit number, serialized as a decimal
 * string. The finished file gets a separate id.
 *
 * @param value greater than zero
 */
public record UploadId(long value) {

  public UploadId {
    if (value <= 0) {
      throw new IllegalArgumentException("upload id must be positive: " + value);
    }
  }

  /** Parses an id. Returns empty if the text is not a valid id. */
  public static Optional<UploadId> parse(String text) {
    return Ids.parse(text).map(UploadId::new);
  }

  /** Returns the decimal wire form. */
  @Override
  public String toString() {
    return Long.toString(value);
  }
}
