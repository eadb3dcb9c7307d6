package io.kodama.model;

import java.util.regex.Pattern;

/** The naming rules for live events. */
public final class EventName {

  /** The error message for an invalid name. */
  public static final String RULE =
      "name must have 1 to 64 characters from a-z 0-9 _ . - and start with a letter or digit;"
          + " watchers is reserved for the server";

  /** The reserved event with which the server reports the subscriber count. */
  public static final String WATCHERS = "watchers";

  /** A piece of a streamed answer. */
  public static final String STREAM = "$stream";

  /** The status of a bot, such as "is thinking". */
  public static final String STATUS = "$status";

  /** The title, status or prompts of a thread have changed. */
  public static final String AGENT = "$agent";

  private static final Pattern PATTERN = Pattern.compile("[a-z0-9][a-z0-9_.-]{0,63}");

  private EventName() {}

  /** Returns true for the events that only the server publishes and only members receive. */
  public static boolean isForMembers(String name) {
    return name.startsWith("$");
  }

  /** Returns true if a client or backend may publish events with this name. */
  public static boolean isValid(String name) {
    return PATTERN.matcher(name).matches() && !name.equals(WATCHERS);
  }
}
