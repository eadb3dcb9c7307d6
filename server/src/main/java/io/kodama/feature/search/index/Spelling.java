package io.kodama.feature.search.index;

import io.kodama.model.FoldedText;
import io.kodama.model.spelling.ArabicPrefixes;
import io.kodama.model.spelling.Umlauts;
import java.util.List;

/**
 * A way in which a message can spell a word of a query.
 *
 * @param text the folded word
 * @param needsUmlaut whether a match must contain an umlaut, so that "guest" does not find "gust"
 */
public record Spelling(String text, boolean needsUmlaut) {

  /** The index ignores umlauts, so shorter words would have too many false candidates. */
  private static final int MIN_CONTRACTED_LENGTH = 4;

  /** Returns the word as typed, followed by at most one other spelling. */
  public static List<Spelling> of(String word) {
    String folded = FoldedText.of(word).text().strip();
    String contracted = Umlauts.contract(folded);
    Spelling typed = new Spelling(folded, false);
    Spelling other;
    if (Umlauts.occurIn(word)) {
      other = new Spelling(FoldedText.of(Umlauts.expand(word)).text().strip(), false);
    } else if (!contracted.equals(folded) && contracted.length() >= MIN_CONTRACTED_LENGTH) {
      other = new Spelling(contracted, true);
    } else {
      other = new Spelling(ArabicPrefixes.withoutArticle(folded), false);
    }
    return other.equals(typed) ? List.of(typed) : List.of(typed, other);
  }
}
