package io.kodama.model;

import java.util.regex.Pattern;

/** What live events may be called. */
public final class EventName {

  /** In words, for who wrote another one. */
  public static final String RULE =
      "name must be 1 to 64 of a-z 0-9 _ . - and begin with a letter or digit; watchers is the server's own";

  /** The server's own event: how many watch. */
  public static final String WATCHERS = "watchers";

  private static final Pattern FORM = Pattern.compile("[a-z0-9][a-z0-9_.-]{0,63}");

  private EventName() {}

  /** Whether a client or a backend may publish by this name. */
  public static boolean isValid(String name) {
    return FORM.matcher(name).matches() && !name.equals(WATCHERS);
  }
}
