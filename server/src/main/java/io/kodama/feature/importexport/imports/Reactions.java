package io.kodama.feature.importexport.imports;

import io.kodama.model.EmojiName;
import io.kodama.model.ReactionText;
import io.kodama.platform.slack.EmojiNames;
import java.util.Optional;

/** Reactions by the names that other chats give them. */
final class Reactions {

  private Reactions() {}

  /**
   * An emoji, or the name of one of the team's own between colons; empty when it can be neither.
   */
  static Optional<String> of(String name) {
    return EmojiNames.emoji(name)
        .or(() -> EmojiName.of(name).map(own -> ":" + own + ":"))
        .or(() -> Optional.of(name))
        .flatMap(ReactionText::of);
  }
}
