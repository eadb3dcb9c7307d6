package io.kodama.feature.importexport.imports;

import io.kodama.model.EmojiName;
import io.kodama.model.ReactionText;
import io.kodama.platform.slack.EmojiNames;
import java.util.Optional;

/** Converts the reaction names of other chat products. */
final class ImportedReactions {

  private ImportedReactions() {}

  /**
   * Returns an emoji, or a custom emoji name between colons. Returns empty if the name is valid as
   * neither.
   */
  static Optional<String> of(String name) {
    return EmojiNames.findEmoji(name)
        .or(() -> EmojiName.of(name).map(custom -> ":" + custom + ":"))
        .or(() -> Optional.of(name))
        .flatMap(ReactionText::of);
  }
}
