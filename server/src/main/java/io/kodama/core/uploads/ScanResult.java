package io.kodama.core.uploads;

/** The result of a virus scan. Only {@link Clean} allows a file to be stored or served. */
public sealed interface ScanResult {

  /** No signature matches. */
  record Clean() implements ScanResult {}

  /** A signature matches. */
  record Infected(String signature) implements ScanResult {}

  /** The file is encrypted, and the scanner is configured to report what it cannot read. */
  record Encrypted() implements ScanResult {}

  /** The file exceeds a limit of size, nesting or time, so it was not scanned completely. */
  record OverLimit() implements ScanResult {}

  /**
   * The scanner failed or did not respond.
   *
   * @param reason for administrators
   */
  record Unavailable(String reason) implements ScanResult {}
}
