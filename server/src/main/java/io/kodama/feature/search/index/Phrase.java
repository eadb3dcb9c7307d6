package io.kodama.feature.search.index;

import io.kodama.feature.search.index.TextSegmenter.Segment;
import io.kodama.model.FoldedText;
import io.kodama.model.FoldedText.Span;
import io.kodama.model.spelling.Umlauts;
import io.kodama.model.text.SearchCharacters;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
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
    private @Nullable InnerStarts innerStarts;
    private int @Nullable [] codePoints;
    private @Nullable List<Variant> variants;

    public SearchableText(String text) {
      this.original = text;
      this.folded = FoldedText.of(text);
    }

    private List<Variant> variants() {
      if (variants == null) {
        variants = new ArrayList<>();
        addVariant(variants, JoinedText.of(original));
        addVariant(variants, JoinedText.unwrapped(original));
      }
      return variants;
    }

    private static void addVariant(List<Variant> variants, @Nullable JoinedText joined) {
      if (joined != null) {
        variants.add(new Variant(joined, new SearchableText(joined.text())));
      }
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

    private InnerStarts innerStarts() {
      if (innerStarts == null) {
        innerStarts = InnerStarts.of(TextSegmenter.split(folded, parts()));
      }
      return innerStarts;
    }

    private boolean hasUmlaut(Span span) {
      if (codePoints == null) {
        codePoints = original.codePoints().toArray();
      }
      return Umlauts.occurIn(new String(codePoints, span.from(), span.to() - span.from()));
    }
  }

  private record Variant(JoinedText joined, SearchableText searchable) {}

  /** The offsets inside the words of a folded text at which a match can start. */
  private record InnerStarts(BitSet ofParts, BitSet inCompounds) {

    static InnerStarts of(List<Segment> segments) {
      InnerStarts starts = new InnerStarts(new BitSet(), new BitSet());
      for (Segment segment : segments) {
        int start = segment.start();
        segment.parts().forEach(part -> starts.ofParts.set(start + part));
        if (Compounds.isCompound(segment)) {
          starts.inCompounds.set(start + Compounds.HEAD_LENGTH, start + segment.text().length());
        }
      }
      return starts;
    }
  }

  /**
   * Returns the matches of this phrase in a text, which may overlap. A {@link Mode#WORD} also
   * matches in another {@link Spelling} and inside {@link Compounds}.
   */
  public List<Span> findIn(SearchableText target) {
    return findWithOrWithoutSeparators(target, Phrase::findSpellings);
  }

  /**
   * Returns this phrase as a {@link JoinedText}, or null if it has no separators. It matches whole
   * words, so that {@code 1,234} does not find "12345".
   */
  public @Nullable Phrase joined() {
    JoinedText joined = mode == Mode.VERBATIM ? null : JoinedText.of(text);
    return joined == null ? null : new Phrase(joined.text(), Mode.QUOTED);
  }

  private List<Span> findWithOrWithoutSeparators(
      SearchableText target, BiFunction<Phrase, SearchableText, List<Span>> finder) {
    Phrase joined = joined();
    if (mode == Mode.VERBATIM || (joined == null && target.variants().isEmpty())) {
      return finder.apply(this, target);
    }
    Set<Span> spans = new LinkedHashSet<>();
    for (Phrase phrase : joined == null ? List.of(this) : List.of(this, joined)) {
      spans.addAll(finder.apply(phrase, target));
      for (Variant variant : target.variants()) {
        finder
            .apply(phrase, variant.searchable())
            .forEach(span -> spans.add(variant.joined().toOriginal(span)));
      }
    }
    return List.copyOf(spans);
  }

  private List<Span> findSpellings(SearchableText target) {
    if (mode != Mode.WORD) {
      return findTyped(target);
    }
    List<Span> spans = new ArrayList<>();
    for (Spelling spelling : Spelling.of(text)) {
      boolean canBePart = Compounds.canBePart(spelling.text());
      IntPredicate startsPart =
          at ->
              target.innerStarts().ofParts.get(at)
                  || (canBePart && target.innerStarts().inCompounds.get(at));
      find(spelling.text(), target.folded, startsPart).stream()
          .filter(span -> !spelling.needsUmlaut() || target.hasUmlaut(span))
          .forEach(spans::add);
    }
    return spans;
  }

  /**
   * Like {@link #findIn}, without other spellings and compounds. Exclusions use it, so that {@code
   * -port} does not hide "transport".
   */
  public List<Span> findAsTyped(SearchableText target) {
    return findWithOrWithoutSeparators(target, Phrase::findTyped);
  }

  private List<Span> findTyped(SearchableText target) {
    return mode == Mode.WORD
        ? find(
            FoldedText.of(text).text().strip(),
            target.folded,
            at -> target.innerStarts().ofParts.get(at))
        : find(
            FoldedText.ofExact(text).text().strip(),
            target.literal(),
            at -> target.parts().startsAt(target.literal(), at));
  }

  private List<Span> find(String needle, FoldedText whole, IntPredicate startsPart) {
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
              : !isHyphen(haystack, at) && (!isInsideWord(haystack, at) || startsPart.test(at));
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
