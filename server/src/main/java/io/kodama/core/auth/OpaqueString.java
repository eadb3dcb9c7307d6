package io.kodama.core.auth;

import io.kodama.model.Normalization;
import java.text.Normalizer;

/**
 * Normalizes passwords so that input from different keyboards compares equal, following the
 * OpaqueString profile of RFC 8265, 4.2. All spaces become ASCII spaces, and the text is converted
 * to NFC. Width and case remain significant. Unlike the RFC, no character is rejected.
 */
public final class OpaqueString {

  private OpaqueString() {}

  public static String normalize(String password) {
    StringBuilder text = new StringBuilder(password.length());
    password
        .codePoints()
        .map(c -> Character.getType(c) == Character.SPACE_SEPARATOR ? ' ' : c)
        .forEach(text::appendCodePoint);
    return Normalization.of(text.toString(), Normalizer.Form.NFC);
  }
}
