package io.kodama.platform.slack;

import org.jspecify.annotations.Nullable;

/** Resolves mentions without a lookup, because incoming webhooks refer to users by username. */
public final class UsernameMentionResolver implements SlackMentionResolver {
  @Override
  public String user(String id, @Nullable String label) {
    return "@" + (label == null ? id : label);
  }

  @Override
  public String channel(String id, @Nullable String label) {
    return "#" + (label == null ? id : label);
  }

  @Override
  public String broadcast(String keyword) {
    return "@all";
  }

  @Override
  public String emoji(String name) {
    return EmojiNames.toText(name);
  }
}
