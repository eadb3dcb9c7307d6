package io.kodama.search;

import io.kodama.message.FoldedText;
import io.kodama.message.FoldedText.Span;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something that a message must say. Any thread.
 *
 * @param text as it was typed, without what nobody looks for at its ends
 * @param quoted whether it is meant just as it stands
 */
public record Phrase(String text, boolean quoted) {

  /** In the form in which an index has it. */
  public String folded() {
    return FoldedText.of(text).text().strip();
  }

  /** A text that phrases are looked for in, folded once. Not thread-safe. */
  public static final class Said {

    private final String original;
    private final FoldedText folded;
    private @Nullable FoldedText literal;

    public Said(String text) {
      this.original = text;
      this.folded = FoldedText.of(text);
    }

    private FoldedText literal() {
      if (literal == null) {
        literal = FoldedText.literally(original);
      }
      return literal;
    }
  }

  /** Where it stands in a text, from front to back. */
  public List<Span> in(Said said) {
    FoldedText whole = quoted ? said.literal() : said.folded;
    String wanted = quoted ? FoldedText.literally(text).text() : folded();
    String there = whole.text();
    List<Span> spans = new ArrayList<>();
    if (wanted.isEmpty()) {
      return spans;
    }
    int at = there.indexOf(wanted);
    while (at >= 0) {
      int end = at + wanted.length();
      boolean found = begins(there, at) && (!quoted || ends(there, end));
      if (found) {
        spans.add(whole.origin(at, end));
      }
      at = there.indexOf(wanted, found ? end : at + 1);
    }
    return spans;
  }

  /** A word is not looked for in the middle of another. */
  private static boolean begins(String text, int at) {
    return at == 0
        || !Letters.isOfWord(text.codePointAt(at))
        || !Letters.isOfWord(text.codePointBefore(at));
  }

  private static boolean ends(String text, int end) {
    return end == text.length()
        || !Letters.isOfWord(text.codePointBefore(end))
        || !Letters.isOfWord(text.codePointAt(end));
  }
}
