package io.kodama.platform.tls;

import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * One block of a PEM file (RFC 7468). Text between blocks is ignored.
 *
 * @param label for example {@code CERTIFICATE} or {@code PRIVATE KEY}
 * @param encrypted whether a password is needed to read it
 */
record PemBlock(String label, String base64, boolean encrypted) {

  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);

  /** A legacy header such as {@code Proc-Type: 4,ENCRYPTED}. */
  private static final Pattern HEADER = Pattern.compile("(?m)^[A-Za-z-]+:.*$");

  /** Returns all blocks of a file. */
  static List<PemBlock> parseAll(String file) {
    return BLOCK.matcher(file).results().map(PemBlock::of).toList();
  }

  private static PemBlock of(MatchResult part) {
    boolean encrypted = part.group(1).contains("ENCRYPTED") || part.group(2).contains("ENCRYPTED");
    String base64 = HEADER.matcher(part.group(2)).replaceAll("").replaceAll("\\s", "");
    return new PemBlock(part.group(1), base64, encrypted);
  }

  /**
   * Returns the decoded content.
   *
   * @throws IllegalArgumentException if the Base64 is malformed
   */
  byte[] content() {
    return Base64.getDecoder().decode(base64);
  }

  boolean isCertificate() {
    return label.endsWith("CERTIFICATE");
  }

  boolean isKey() {
    return label.endsWith("PRIVATE KEY");
  }

  /** Omits the content, which may be a key. */
  @Override
  public String toString() {
    return "PemBlock[" + label + "]";
  }
}
