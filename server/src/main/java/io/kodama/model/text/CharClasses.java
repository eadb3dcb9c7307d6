package io.kodama.model.text;

/** Contents of regular expression character classes that equal those of the web app. */
public final class CharClasses {

  /** JavaScript's {@code \s}. */
  public static final String SPACE = "\\s\\p{Z}\\uFEFF";

  /** Direction marks, embeddings and isolates: JavaScript's {@code \p{Bidi_C}}. */
  public static final String BIDI_CONTROL = "\\u061C\\u200E\\u200F\\u202A-\\u202E\\u2066-\\u2069";

  /** Scripts that are written without spaces, and the marks that they share. */
  public static final String UNSPACED =
      "\\p{sc=Han}\\p{sc=Hiragana}\\p{sc=Katakana}\\p{sc=Hangul}\\p{sc=Bopomofo}\\p{sc=Thai}"
          + "\\p{sc=Lao}\\p{sc=Khmer}\\p{sc=Myanmar}\\u00B7\\u3001-\\u3003\\u3005-\\u3011"
          + "\\u3013-\\u301F\\u3030-\\u3035\\u303C-\\u303F\\u3099-\\u309C\\u30A0\\u30FB\\u30FC"
          + "\\u3220-\\u3247\\u3280-\\u32B0\\uFF61-\\uFF65\\uFF70\\uFF9E\\uFF9F";

  private CharClasses() {}
}
