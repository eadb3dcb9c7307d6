package io.kodama.core.auth;

import io.kodama.model.Normalization;
import java.text.Normalizer;

/**
 * The form in which passwords are compared, so that one typed on another keyboard is the same:
 * OpaqueString of RFC 8265, 4.2. Every space is an ordinary one, and a letter with its mark is one
 * character where there is one (NFC). Width and case make a difference. Unlike there, no character
 * is refused.
 */
public final class OpaqueString {

  private OpaqueString() {}

  public static String of(String password) {
    StringBuilder text = new StringBuilder(password.length());
    password
        .codePoints()
        .map(c -> Character.getType(c) == Character.SPACE_SEPARATOR ? ' ' : c)
        .forEach(text::appendCodePoint);
    return Normalization.of(text.toString(), Normalizer.Form.NFC);
  }
}
