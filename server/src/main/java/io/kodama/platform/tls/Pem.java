package io.kodama.platform.tls;

import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * One part of a file in PEM (RFC 7468); what stands between the parts is a comment.
 *
 * @param label {@code CERTIFICATE}, {@code PRIVATE KEY} and the like
 * @param encrypted whether a password is needed to read it
 */
record Pem(String label, String base64, boolean encrypted) {

  private static final Pattern PART =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);

  /** Of older programs: {@code Proc-Type: 4,ENCRYPTED}. */
  private static final Pattern HEADER = Pattern.compile("(?m)^[A-Za-z-]+:.*$");

  /** All parts of a file. */
  static List<Pem> parts(String file) {
    return PART.matcher(file).results().map(Pem::of).toList();
  }

  private static Pem of(MatchResult part) {
    boolean encrypted = part.group(1).contains("ENCRYPTED") || part.group(2).contains("ENCRYPTED");
    String base64 = HEADER.matcher(part.group(2)).replaceAll("").replaceAll("\\s", "");
    return new Pem(part.group(1), base64, encrypted);
  }

  /**
   * @throws IllegalArgumentException when it is damaged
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

  /** Without the content, which may be a key. */
  @Override
  public String toString() {
    return "Pem[" + label + "]";
  }
}
