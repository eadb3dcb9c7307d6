package io.kodama.model.i18n;

/** Returns texts in one language. */
public interface Translator {

  /**
   * Returns plain text.
   *
   * @param values one for each of the {@link TextKey#placeholders}
   */
  String text(TextKey key, Object... values);
}
