package io.kodama.feature.search.index;

import io.kodama.feature.search.index.QueryTerm.Kind;
import io.kodama.feature.search.index.TextSegmenter.Segment;
import io.kodama.model.FoldedText;
import io.kodama.model.FoldedText.Span;
import io.kodama.model.spelling.ArabicPrefixes;
import java.lang.Character.UnicodeScript;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Splits a query into the terms of a search for close matches. Messages have no known language, so
 * no word is dropped: short words, hiragana and English {@link FunctionWords} count less.
 */
public final class QueryTerms {

  /** Bounds the cost of a pasted text. A question of 30 Japanese words has about 100 terms. */
  private static final int MAX_TERMS = 120;

  private static final int MAX_WORDS = 40;

  /** By the number of letters. */
  private static final float[] WORD_IMPORTANCE = {0, 0.3f, 0.4f, 0.55f, 0.8f, 0.95f, 1};

  /** The shortest word that does not look like a function word. */
  private static final int SHORT_WORD_LENGTH = 4;

  private static final float CHARACTER_IMPORTANCE = 0.6f;
  private static final float GRAM_IMPORTANCE = 0.6f;
  private static final float HIRAGANA_IMPORTANCE = 0.15f;

  /** Katakana have no {@link Kind#CHARACTER} terms, but a word has many grams. */
  private static final float KATAKANA_IMPORTANCE = 0.7f;

  private final Map<String, QueryTerm> terms = new LinkedHashMap<>();
  private boolean isName;
  private boolean isEnglishSentence;

  /** A segment, with the part of the query that each of its folded characters comes from. */
  private record Typed(Segment segment, FoldedText folded, String query) {

    String original(int from, int to) {
      Span span = folded.originalRange(segment.start() + from, segment.start() + to);
      int start = query.offsetByCodePoints(0, span.from());
      return query.substring(start, query.offsetByCodePoints(start, span.to() - span.from()));
    }
  }

  private QueryTerms() {}

  /** Returns the quoted phrases, followed by the terms of the other words. */
  public static List<QueryTerm> of(List<Phrase> phrases) {
    return new QueryTerms().addPhrases(phrases);
  }

  /** Returns the terms of the subject, followed by those of the names, if there is a subject. */
  public static List<QueryTerm> of(List<Phrase> phrases, List<AuthorName> names) {
    QueryTerms query = new QueryTerms();
    if (names.isEmpty() || query.addPhrases(QueryNames.without(phrases, names)).isEmpty()) {
      return of(phrases);
    }
    query.isName = true;
    return query.addPhrases(names.stream().map(name -> new Phrase(name.name(), false)).toList());
  }

  private List<QueryTerm> addPhrases(List<Phrase> phrases) {
    List<String> words = new ArrayList<>();
    for (Phrase phrase : phrases) {
      if (phrase.mode() == Phrase.Mode.QUOTED) {
        add(Kind.QUOTED, phrase.text(), Set.of(), 1);
      } else {
        words.add(JoinedText.NUMBER.matcher(phrase.text()).replaceAll(" "));
      }
    }
    numbersOf(phrases).forEach(number -> add(Kind.NUMBER, number.text(), Set.of(), 1));
    addText(String.join(" ", words));
    return terms.values().stream().limit(MAX_TERMS).toList();
  }

  /** Returns the texts of the {@link Kind#NUMBER} terms, which {@link Highlights} do not cover. */
  public static List<Phrase> numbersOf(List<Phrase> phrases) {
    return phrases.stream()
        .filter(phrase -> phrase.mode() != Phrase.Mode.QUOTED)
        .flatMap(phrase -> JoinedText.NUMBER.matcher(phrase.text()).results())
        .limit(MAX_WORDS)
        .map(number -> new Phrase(number.group(), Phrase.Mode.WORD))
        .toList();
  }

  private void addText(String text) {
    FoldedText folded = FoldedText.of(text);
    List<Segment> segments = TextSegmenter.split(folded, new WordParts(text));
    isEnglishSentence =
        segments.stream().filter(segment -> FunctionWords.contains(segment.text())).count() > 1;
    int words = 0;
    for (int i = 0; i < segments.size(); i++) {
      Typed typed = new Typed(segments.get(i), folded, text);
      if (typed.segment().isUnsegmented()) {
        addRun(typed);
      } else if (words++ < MAX_WORDS) {
        addWord(typed, segments.subList(Math.max(0, i - 1), Math.min(segments.size(), i + 2)));
      }
    }
  }

  /**
   * @param neighbors includes the word, which also matches where it is joined to one of the others
   */
  private void addWord(Typed typed, List<Segment> neighbors) {
    String word = typed.segment().text();
    Set<String> spellings = new LinkedHashSet<>(List.of(word));
    String original = typed.original(0, word.length());
    Spelling.of(original).forEach(other -> spellings.add(other.text()));
    if (isEnglishSentence) {
      spellings.addAll(IrregularVerbs.formsOf(word));
    }
    List<Integer> prefixes = new ArrayList<>();
    ArabicPrefixes.addLengths(word, prefixes);
    prefixes.forEach(length -> spellings.add(word.substring(length)));
    for (int i = 1; i < neighbors.size(); i++) {
      if (!neighbors.get(i - 1).isUnsegmented() && !neighbors.get(i).isUnsegmented()) {
        spellings.add(neighbors.get(i - 1).text() + neighbors.get(i).text());
      }
    }
    // A number or an acronym is specific, even if it is short.
    boolean isCode =
        original.codePoints().noneMatch(Character::isLowerCase)
            && original.codePoints().anyMatch(c -> Character.isDigit(c) || Character.isUpperCase(c))
            && word.length() > 1;
    int letters = Math.min(word.length() + (isCode ? 2 : 0), WORD_IMPORTANCE.length - 1);
    if (isEnglishSentence && letters == SHORT_WORD_LENGTH - 1) {
      letters = SHORT_WORD_LENGTH; // its function words are known, so "job" is none
    }
    boolean isGrammar = !isCode && !isName && FunctionWords.contains(word);
    add(Kind.WORD, word, spellings, isGrammar ? QueryTerm.GRAMMAR : WORD_IMPORTANCE[letters]);
  }

  private void addRun(Typed typed) {
    String run = typed.segment().text();
    int[] letters = run.codePoints().toArray();
    List<int[]> spellings =
        HanVariants.of(run).stream().map(s -> s.codePoints().toArray()).toList();
    UnicodeScript[] scripts = new UnicodeScript[letters.length];
    for (int i = 0, offset = 0; i < letters.length; offset += Character.charCount(letters[i++])) {
      // Folding has turned katakana into hiragana.
      int first = typed.original(offset, offset + 1).codePointAt(0);
      scripts[i] = letters[i] == 'ー' ? UnicodeScript.KATAKANA : UnicodeScript.of(first);
    }
    for (int i = 0; i < letters.length; i++) {
      UnicodeScript before = i > 0 ? scripts[i - 1] : UnicodeScript.UNKNOWN;
      UnicodeScript next = i + 1 < letters.length ? scripts[i + 1] : UnicodeScript.UNKNOWN;
      boolean isHan = scripts[i] == UnicodeScript.HAN;
      if (letters.length == 1 || (isHan && before != scripts[i] && next != scripts[i])) {
        add(Kind.GRAM, spellings, importanceOf(scripts[i], 1), i);
      } else if (isHan || scripts[i] == UnicodeScript.HANGUL) {
        add(Kind.CHARACTER, spellings, CHARACTER_IMPORTANCE, i);
      }
      if (isHan && next == UnicodeScript.HAN) {
        add(Kind.KANJI_PAIR, spellings, GRAM_IMPORTANCE, i, i + 1);
      } else if (i + 1 < letters.length) {
        // A final long vowel mark is optional.
        boolean isOptional = letters[i + 1] == 'ー' && i + 2 == letters.length;
        float importance = scripts[i] == next ? importanceOf(next, GRAM_IMPORTANCE) : 0;
        add(
            importance == 0 || isOptional ? Kind.CHARACTER : Kind.GRAM,
            spellings,
            importance == 0 || isOptional ? HIRAGANA_IMPORTANCE : importance,
            i,
            i + 1);
      }
      if (isHan
          && next == UnicodeScript.HIRAGANA
          && i + 2 < letters.length
          && scripts[i + 2] == UnicodeScript.HAN) {
        add(Kind.KANJI_PAIR, spellings, GRAM_IMPORTANCE / 2, i, i + 2);
      }
    }
  }

  private static float importanceOf(UnicodeScript script, float otherwise) {
    return switch (script) {
      case HIRAGANA -> HIRAGANA_IMPORTANCE;
      case KATAKANA -> KATAKANA_IMPORTANCE;
      default -> otherwise;
    };
  }

  /** Adds the characters at some positions of a run, whose first spelling is the typed one. */
  private void add(Kind kind, List<int[]> runs, float importance, int... positions) {
    Set<String> spellings = new LinkedHashSet<>();
    for (int[] run : runs) {
      StringBuilder text = new StringBuilder();
      for (int position : positions) {
        text.appendCodePoint(run[position]);
      }
      spellings.add(text.toString());
    }
    add(kind, spellings.iterator().next(), spellings, importance);
  }

  private void add(Kind kind, String text, Set<String> spellings, float importance) {
    terms.putIfAbsent(
        kind == Kind.QUOTED ? '"' + text : text,
        new QueryTerm(kind, text, spellings, importance, isName));
  }
}
