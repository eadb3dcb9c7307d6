package io.kodama.platform.slack;

import org.jspecify.annotations.Nullable;

/** What stands in a text where somebody or something is named by an id. */
public interface Names {

  /**
   * @param label what the text says itself; null for nothing
   */
  String user(String id, @Nullable String label);

  String channel(String id, @Nullable String label);

  /** Returns the text for a mention of a user group. Kodama has none, so it notifies no user. */
  default String group(String id, @Nullable String label) {
    return label != null && label.startsWith("@") ? label : "@" + (label == null ? id : label);
  }

  /**
   * What calls everybody in a channel.
   *
   * @param which as Slack has it, such as {@code here}
   */
  default String everybody(String which) {
    return "@" + which;
  }

  /** What stands for an emoji, by its name without colons. */
  String emoji(String name);
}
