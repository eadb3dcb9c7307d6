package io.kodama.platform.slack;

import io.kodama.model.Shortcodes;
import org.jspecify.annotations.Nullable;

/** Resolves the user, channel, group and emoji references in a Slack message to text. */
public interface SlackMentionResolver {

  /**
   * Returns the text for a user mention.
   *
   * @param label the label in the message; null if there is none
   */
  String user(String id, @Nullable String label);

  String channel(String id, @Nullable String label);

  /** Returns the text for a mention of a user group. Kodama has none, so it notifies no user. */
  default String group(String id, @Nullable String label) {
    return label != null && label.startsWith("@") ? label : "@" + (label == null ? id : label);
  }

  /**
   * Returns the text for a mention of the whole channel.
   *
   * @param keyword Slack's keyword, such as {@code here}
   */
  default String broadcast(String keyword) {
    return "@" + keyword;
  }

  /** Returns the text for an emoji name, which is given without colons. */
  String emoji(String name);

  /** Resolves the references in the text of a {@code markdown} block. */
  default String markdown(String text) {
    return Shortcodes.replace(text, this::emoji);
  }

  /** Completes a converted text, once the characters around each mention are known. */
  default String finish(String markdown) {
    return markdown;
  }
}
