package io.kodama.platform.slack;

import org.jspecify.annotations.Nullable;

/** Resolves mentions by their labels, and emoji as the server does. */
public final class TestSlackNames implements SlackMentionResolver {

  @Override
  public String user(String id, @Nullable String label) {
    return "@" + (label == null ? id : label);
  }

  @Override
  public String channel(String id, @Nullable String label) {
    return "#" + (label == null ? id : label);
  }

  @Override
  public String emoji(String name) {
    return EmojiNames.toText(name);
  }
}
