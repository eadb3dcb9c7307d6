package io.kodama.platform.runtime;

import io.kodama.model.CodePoints;
import java.util.regex.Pattern;

/** Makes text from another system safe to store, log and display as the reason for a failure. */
public final class RemoteText {
  private static final int MAX_LENGTH = 1_000;

  /** PostgreSQL rejects NUL and unpaired surrogates, and terminals interpret control characters. */
  private static final Pattern UNSAFE = Pattern.compile("[ \\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}]+");

  private RemoteText() {}

  /** Returns one line of at most 1,000 code points. */
  public static String sanitize(String text) {
    return sanitize(text, MAX_LENGTH);
  }

  public static String sanitize(String text, int maxCodePoints) {
    return CodePoints.truncate(UNSAFE.matcher(text).replaceAll(" ").strip(), maxCodePoints);
  }
}
