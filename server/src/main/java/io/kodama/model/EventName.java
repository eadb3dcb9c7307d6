package io.kodama.model;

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

  private static final int MAX_LENGTH = 64;

  private EventName() {}

  /** Returns true for the events that only the server publishes and only members receive. */
  public static boolean isForMembers(String name) {
    return name.startsWith("$");
  }

  /** Returns true if a client or backend may publish events with this name. */
  public static boolean isValid(String name) {
    if (name.isEmpty() || name.length() > MAX_LENGTH) {
      return false;
    }
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      boolean isAlphanumeric = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
      if (!isAlphanumeric && (i == 0 || (c != '_' && c != '.' && c != '-'))) {
        return false;
      }
    }
    return !name.equals(WATCHERS);
  }
}
