package io.kodama.feature.translations;

import io.kodama.feature.translations.MaskedText.Restored;
import org.jspecify.annotations.Nullable;

/** The result of translating one text. */
sealed interface TextResult {

  /** The text is in the reader's language, or has no words. */
  record Unchanged() implements TextResult {}

  /** The model's answer did not pass the checks. */
  record Unfaithful() implements TextResult {}

  /**
   * @param sourceLanguage a BCP 47 tag; null if the model named no plausible one
   */
  record Translated(Restored restored, @Nullable String sourceLanguage) implements TextResult {}

  /** Returns the size in characters. */
  default int weight() {
    return this instanceof Translated translated ? translated.restored.text().length() : 0;
  }
}
