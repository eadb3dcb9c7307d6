package io.kodama.feature.search.index;

import io.kodama.model.SearchFolding;
import io.kodama.model.UserId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the names of users among the unquoted words of a query. */
public final class QueryNames {

  /** Bounds the lookups for a pasted text. */
  private static final int MAX_CANDIDATES = 40;

  private static final int MAX_NAMES = 4;

  /** A shorter word needs a capital letter. */
  private static final int MIN_WORD_LENGTH = 3;

  /** In a script without spaces. */
  private static final int MAX_NAME_LENGTH = 6;

  /** The same for a name that has no honorific and starts a longer run. */
  private static final int MAX_PREFIX_LENGTH = 4;

  private static final String KATAKANA = "\\p{IsKatakana}ー";
  private static final String UNSPACED = "\\p{IsHan}\\p{IsHiragana}\\p{IsHangul}" + KATAKANA;

  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{M}\\p{N}&&[^" + UNSPACED + "]]+");
  private static final Pattern RUN =
      Pattern.compile("\\p{IsHan}+|\\p{IsHiragana}+|\\p{IsHangul}+|[" + KATAKANA + "]+");
  private static final Pattern BEFORE_HONORIFIC =
      Pattern.compile("[" + UNSPACED + "]{1," + MAX_NAME_LENGTH + "}$");
  private static final Pattern HONORIFIC = Pattern.compile("さん|さま|くん|ちゃん|[様君氏殿님씨]|先生|[社部課]長");

  /** A possessive, or an honorific and "said". Neither is a part of the query's subject. */
  private static final Pattern SUFFIX =
      Pattern.compile("['’][sS]\\b|(" + HONORIFIC + ")?([がの](言って|いって|話して|書いて|おっしゃって)(い?た|いました))?");

  private static final Pattern BETWEEN_PARTS = Pattern.compile("[\\s\\p{P}&&[^,、]]?");

  /**
   * A text that may be a name.
   *
   * @param text folded
   * @param canBePart whether it may also start or end a name that is written without a space
   */
  public record Lookup(String text, boolean canBePart) {}

  private record Candidate(int from, int to, boolean marked, Lookup lookup) {}

  private final String text;
  private final List<Candidate> candidates = new ArrayList<>();

  private QueryNames(String text) {
    this.text = text;
  }

  /** Returns the unquoted phrases, separated by spaces. */
  public static String textOf(List<Phrase> phrases) {
    return phrases.stream()
        .filter(phrase -> phrase.mode() != Phrase.Mode.QUOTED)
        .map(Phrase::text)
        .collect(Collectors.joining(" "));
  }

  /**
   * Returns the names in a query, in order.
   *
   * @param findUsers called at most once, and not for a query of one word
   */
  public static List<AuthorName> find(
      List<Phrase> phrases, Function<Set<Lookup>, Map<Lookup, Set<UserId>>> findUsers) {
    QueryNames query = new QueryNames(textOf(phrases));
    query.addBeforeHonorifics();
    WORD.matcher(query.text).results().forEach(query::addWord);
    RUN.matcher(query.text).results().forEach(query::addRun);
    List<Candidate> candidates = query.candidates.stream().limit(MAX_CANDIDATES).toList();
    if (phrases.size() == 1 && query.isOneWord()) {
      return List.of();
    }
    Set<Lookup> lookups = candidates.stream().map(Candidate::lookup).collect(Collectors.toSet());
    return lookups.isEmpty() ? List.of() : query.select(candidates, findUsers.apply(lookups));
  }

  /** Returns the phrases of a query without some of its names. */
  public static List<Phrase> without(List<Phrase> phrases, List<AuthorName> names) {
    StringBuilder rest = new StringBuilder(textOf(phrases));
    names.reversed().forEach(name -> rest.replace(name.from(), name.to(), " "));
    List<Phrase> remaining = new ArrayList<>(phrases);
    remaining.removeIf(phrase -> phrase.mode() != Phrase.Mode.QUOTED);
    remaining.add(new Phrase(rest.toString(), Phrase.Mode.WORD));
    return remaining;
  }

  private boolean isOneWord() {
    return WORD.matcher(text).matches()
        || (text.length() <= MAX_PREFIX_LENGTH && RUN.matcher(text).matches());
  }

  private void addWord(MatchResult match) {
    String word = match.group();
    boolean isCapitalized = Character.isUpperCase(word.codePointAt(0));
    boolean marked =
        (isCapitalized && match.start() > 0)
            || text.startsWith("@", match.start() - 1)
            || endOfSuffix(match.end()) > match.end();
    if (word.length() >= (isCapitalized || marked ? 2 : MIN_WORD_LENGTH)) {
      add(match.start(), match.end(), marked, false);
    }
    if (isCapitalized && word.length() > MIN_WORD_LENGTH && word.endsWith("s")) {
      // A possessive without an apostrophe, as in German.
      Lookup stem = new Lookup(SearchFolding.of(word.substring(0, word.length() - 1)), false);
      candidates.add(new Candidate(match.start(), match.end(), false, stem));
    }
  }

  /** The start of a name is unknown, because no space precedes it. */
  private void addBeforeHonorifics() {
    for (MatchResult honorific : HONORIFIC.matcher(text).results().toList()) {
      int end = honorific.start();
      var before = BEFORE_HONORIFIC.matcher(text).region(0, end);
      int from = before.find() ? before.start() : end;
      while (from < end) {
        int next = text.offsetByCodePoints(from, 1);
        boolean startsRun =
            from == 0
                || !RUN.matcher(text.substring(text.offsetByCodePoints(from, -1), next)).matches();
        if (startsRun || next < end) {
          add(from, end, true, true);
        }
        from = next;
      }
    }
  }

  /** A run can be a name, or start with one. Hiragana alone are usually grammar. */
  private void addRun(MatchResult match) {
    int[] letters = match.group().codePoints().toArray();
    Character.UnicodeScript script = Character.UnicodeScript.of(letters[0]);
    if (script == Character.UnicodeScript.HIRAGANA) {
      return;
    }
    add(match.start(), match.end(), endOfSuffix(match.end()) > match.end(), letters.length > 1);
    if (script != Character.UnicodeScript.KATAKANA) {
      for (int length = 2; length < letters.length && length <= MAX_PREFIX_LENGTH; length++) {
        add(match.start(), text.offsetByCodePoints(match.start(), length), false, false);
      }
    }
  }

  private void add(int from, int to, boolean marked, boolean canBePart) {
    String folded = SearchFolding.of(text.substring(from, to));
    if (!folded.isEmpty()) {
      candidates.add(new Candidate(from, to, marked, new Lookup(folded, canBePart)));
    }
  }

  private int endOfSuffix(int from) {
    var suffix = SUFFIX.matcher(text).region(from, text.length());
    return suffix.lookingAt() ? suffix.end() : from;
  }

  /** Prefers the longest of overlapping names, and joins the parts of one user's name. */
  private List<AuthorName> select(List<Candidate> found, Map<Lookup, Set<UserId>> users) {
    List<AuthorName> names = new ArrayList<>();
    for (Candidate next :
        found.stream()
            .sorted(Comparator.comparingInt(Candidate::from).thenComparingInt(each -> -each.to()))
            .toList()) {
      Set<UserId> named = users.getOrDefault(next.lookup(), Set.of());
      AuthorName last = names.isEmpty() ? null : names.getLast();
      if (named.isEmpty() || (last != null && next.from() < last.to())) {
        continue;
      }
      int from = next.from();
      boolean marked = next.marked();
      if (last != null && BETWEEN_PARTS.matcher(text.substring(last.to(), from)).matches()) {
        Set<UserId> both = new HashSet<>(named);
        both.retainAll(last.users());
        if (!both.isEmpty()) {
          from = names.removeLast().from();
          named = both;
          marked = true;
        }
      }
      String name = text.substring(from, next.to());
      names.add(new AuthorName(name, from, endOfSuffix(next.to()), marked, named));
    }
    return names.stream().limit(MAX_NAMES).toList();
  }
}
