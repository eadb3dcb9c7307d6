package io.kodama.feature.search.index;

import io.kodama.model.FoldedText;
import io.kodama.model.FoldedText.Span;
import io.kodama.model.text.SearchCharacters;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Text that a message must contain. Immutable.
 *
 * @param text as it was typed; without the punctuation at its ends unless it is {@link
 *     Mode#VERBATIM}
 */
public record Phrase(String text, Mode mode) {

  /** How a phrase is compared. Width, case and the number of spaces never matter. */
  public enum Mode {
    /** From the start of a word or of a part of an identifier; ignores accents and kana type. */
    WORD,
    /** Whole words only; accents and kana type matter. */
    QUOTED,
    /** Pasted text: starts like a {@link #WORD}, but accents and kana type matter. */
    VERBATIM
  }

  public Phrase(String text, boolean quoted) {
    this(text, quoted ? Mode.QUOTED : Mode.WORD);
  }

  /** A text to match phrases against, with its folded forms cached. Not thread-safe. */
  public static final class SearchableText {

    private final String original;
    private final FoldedText folded;
    private @Nullable FoldedText literal;
    private @Nullable WordParts parts;

    public SearchableText(String text) {
      this.original = text;
      this.folded = FoldedText.of(text);
    }

    private FoldedText literal() {
      if (literal == null) {
        literal = FoldedText.ofExact(original);
      }
      return literal;
    }

    private WordParts parts() {
      if (parts == null) {
        parts = new WordParts(original);
      }
      return parts;
    }
  }

  /** Returns the matches of this phrase in a text, in ascending order. */
  public List<Span> findIn(SearchableText target) {
    FoldedText whole = mode == Mode.WORD ? target.folded : target.literal();
    String needle =
        (mode == Mode.WORD ? FoldedText.of(text) : FoldedText.ofExact(text)).text().strip();
    String haystack = whole.text();
    List<Span> spans = new ArrayList<>();
    if (needle.isEmpty()) {
      return spans;
    }
    int at = haystack.indexOf(needle);
    while (at >= 0) {
      int end = at + needle.length();
      boolean found =
          mode == Mode.QUOTED
              ? !isInsideWord(haystack, at) && !isInsideWord(haystack, end)
              : !isHyphen(haystack, at)
                  && (!isInsideWord(haystack, at) || target.parts().startsAt(whole, at));
      if (found) {
        spans.add(whole.originalRange(at, end));
      }
      at = haystack.indexOf(needle, found ? end : at + 1);
    }
    return spans;
  }

  private static boolean isInsideWord(String text, int at) {
    return at < text.length()
        && SearchCharacters.isWordCharacter(text.codePointAt(at))
        && SearchCharacters.followsWord(text, at);
  }

  /** The query {@code -mail} excludes {@code e-mail}; it is not a quotation from it. */
  private static boolean isHyphen(String text, int at) {
    return text.charAt(at) == '-' && SearchCharacters.followsWord(text, at);
  }
}
