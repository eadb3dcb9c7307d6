package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.Compounds;
import io.kodama.feature.search.index.Phrase;
import io.kodama.feature.search.index.QueryTerm;
import io.kodama.feature.search.index.Similarity;
import io.kodama.feature.search.index.WordForms;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.PhraseQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.FixedBitSet;
import org.apache.lucene.util.StringHelper;
import org.apache.lucene.util.automaton.Automata;
import org.apache.lucene.util.automaton.Automaton;
import org.apache.lucene.util.automaton.CompiledAutomaton;
import org.apache.lucene.util.automaton.LevenshteinAutomata;
import org.apache.lucene.util.automaton.Operations;
import org.jspecify.annotations.Nullable;

/** Finds the indexed words that resemble the terms of a query. */
final class TermVariants {

  /** Bounds the variants of a stem that very many generated names share. */
  private static final int MAX_SCANNED_WORDS = 5_000;

  /** A shorter word occurs inside too many unrelated ones. */
  private static final int MIN_INNER_LENGTH = 5;

  private static final int LAST_ALPHABETIC_LETTER = 0x1FFF;

  private final List<Terms> dictionaries = new ArrayList<>();
  private final FileChunks fileChunks;
  private final Bits searched;

  /** The texts that resemble a term equally closely. */
  static final class Group {
    /** See {@link io.kodama.feature.search.index.Highlights}. */
    final Set<String> words = new HashSet<>();

    final Set<String> fragments = new HashSet<>();
    final Set<BytesRef> tokens = new TreeSet<>();
    private final List<Query> inMessages = new ArrayList<>();
    final List<Query> inFiles = new ArrayList<>();

    private void addToken(String token) {
      tokens.add(new BytesRef(token));
    }

    private void addWord(String token) {
      addToken(token);
      words.add(IndexTokens.wordOf(token));
    }

    /**
     * Adds the messages that have one of the texts in their own text, or else in a file. Returns
     * whether there are any.
     */
    boolean addMatches(DocSets docs, boolean isFile, FixedBitSet matches) throws IOException {
      String field = isFile ? MessageDocuments.FILE_TEXT : MessageDocuments.TEXT;
      boolean found = docs.addTokens(field, tokens, matches);
      for (Query query : isFile ? inFiles : inMessages) {
        found |= docs.addMatches(query, matches);
      }
      if (isFile && found) {
        docs.fileChunks().addMessages(matches);
      }
      return found;
    }
  }

  /**
   * @param searched the messages of the searched rooms
   */
  TermVariants(IndexReader reader, FileChunks fileChunks, Bits searched) throws IOException {
    this.fileChunks = fileChunks;
    this.searched = searched;
    for (String field : List.of(MessageDocuments.TEXT, MessageDocuments.FILE_TEXT)) {
      Terms terms = MultiTerms.getTerms(reader, field);
      if (terms != null) {
        dictionaries.add(terms);
      }
    }
  }

  /** Returns a term's spellings and word forms, best first. */
  Map<Similarity, Group> formsOf(QueryTerm term) throws IOException {
    Map<Similarity, Group> groups = new EnumMap<>(Similarity.class);
    Group same = group(groups, Similarity.SAME);
    switch (term.kind()) {
      case QUOTED -> {
        Phrase phrase = new Phrase(term.text(), Phrase.Mode.QUOTED);
        same.inMessages.add(LuceneQueries.quoted(MessageDocuments.TEXT, phrase));
        same.inFiles.add(LuceneQueries.quoted(MessageDocuments.FILE_TEXT, phrase));
      }
      case NUMBER -> {
        same.inMessages.add(LuceneQueries.number(MessageDocuments.TEXT, term.text()));
        same.inFiles.add(LuceneQueries.number(MessageDocuments.FILE_TEXT, term.text()));
      }
      case WORD -> {
        for (String spelling : term.spellings()) {
          same.addWord(IndexTokens.wordToken(spelling));
          same.addWord(IndexTokens.partToken(IndexTokens.wordToken(spelling)));
          if (spelling.length() <= term.text().length() && WordForms.canVary(spelling)) {
            addForms(spelling, groups);
          }
        }
      }
      case GRAM, KANJI_PAIR, CHARACTER -> {
        term.spellings().forEach(same::addToken);
        same.fragments.addAll(term.spellings());
        if (term.kind() == QueryTerm.Kind.KANJI_PAIR) {
          term.spellings().forEach(pair -> same.addToken(IndexTokens.kanjiPairToken(pair)));
        }
      }
    }
    return groups;
  }

  private void addForms(String word, Map<Similarity, Group> groups) throws IOException {
    for (String token : tokensStartingWith(new BytesRef(WordForms.stemOf(word)))) {
      addWord(groups, WordForms.compare(word, IndexTokens.wordOf(token)), token);
    }
    WordForms.partsOf(word).forEach((part, similarity) -> addWord(groups, similarity, part));
    List<String> grams = Compounds.queryTerms(word);
    if (word.length() >= MIN_INNER_LENGTH && !grams.isEmpty()) {
      BooleanQuery.Builder inMessage = new BooleanQuery.Builder();
      PhraseQuery.Builder inFile = new PhraseQuery.Builder();
      for (String gram : new HashSet<>(grams)) {
        inMessage.add(new TermQuery(new Term(MessageDocuments.COMPOUND, gram)), Occur.FILTER);
        inFile.add(new Term(MessageDocuments.FILE_TEXT, IndexTokens.compoundToken(gram)), 0);
      }
      Group related = group(groups, Similarity.RELATED);
      related.inMessages.add(inMessage.build());
      related.inFiles.add(inFile.build());
      related.fragments.add(word);
    }
  }

  /**
   * If there are too many tokens, only those of the searched rooms count toward the limit.
   * Otherwise a missing result would reveal how many words of other rooms have the stem.
   */
  private List<String> tokensStartingWith(BytesRef stem) throws IOException {
    List<String> all = scan(stem, false);
    return all.size() < MAX_SCANNED_WORDS ? all : scan(stem, true);
  }

  private List<String> scan(BytesRef stem, boolean searchedOnly) throws IOException {
    List<String> found = new ArrayList<>();
    for (Terms dictionary : dictionaries) {
      TermsEnum tokens = dictionary.iterator();
      int limit = found.size() + MAX_SCANNED_WORDS;
      for (BytesRef next = tokens.seekCeil(stem) == TermsEnum.SeekStatus.END ? null : tokens.term();
          next != null && StringHelper.startsWith(next, stem) && found.size() < limit;
          next = tokens.next()) {
        if (!searchedOnly || isInSearchedRoom(tokens)) {
          found.add(next.utf8ToString());
        }
      }
    }
    return found;
  }

  private boolean isInSearchedRoom(TermsEnum token) throws IOException {
    PostingsEnum docs = token.postings(null, PostingsEnum.NONE);
    while (docs.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
      if (searched.get(docs.docID()) || fileChunks.belongsTo(docs.docID(), searched)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the words that a typo or a missing space may have turned into a word, best first.
   *
   * @param isKnown whether the word or one of its forms occurs, which makes two typos or a wrong
   *     first letter unlikely
   */
  Map<Similarity, Group> correctionsOf(String word, boolean isKnown) throws IOException {
    Map<Similarity, Group> groups = new EnumMap<>(Similarity.class);
    for (String split : WordForms.splitsOf(word)) {
      String[] parts = split.split(" ", 2);
      Group same = group(groups, Similarity.SAME);
      same.inMessages.add(new PhraseQuery(MessageDocuments.TEXT, parts));
      same.inFiles.add(new PhraseQuery(MessageDocuments.FILE_TEXT, parts));
      same.words.add(split);
    }
    Set<String> near = new HashSet<>(Set.of(word));
    if (WordForms.maxEdits(word) > 0) {
      for (String other :
          wordsWithin(word, 1, !isKnown && WordForms.canMistypeFirstLetter(word) ? 0 : 1)) {
        if (near.add(other) && WordForms.isLikelyTypo(word, other)) {
          addWord(groups, Similarity.TYPO, other);
        }
      }
    }
    if (!isKnown && WordForms.maxEdits(word) > 1) {
      for (String other : wordsWithin(word, 2, 1)) {
        addWord(groups, near.contains(other) ? null : Similarity.DISTANT_TYPO, other);
      }
    }
    return groups;
  }

  private Set<String> wordsWithin(String word, int edits, int fixedLetters) throws IOException {
    Automaton typos =
        new LevenshteinAutomata(word.substring(fixedLetters), true)
            .toAutomaton(edits, word.substring(0, fixedLetters));
    if (fixedLetters == 0) {
      // Otherwise the search would visit every word of the scripts with thousands of letters.
      Automaton alphabetic = Automata.makeCharRange('a', LAST_ALPHABETIC_LETTER);
      typos =
          Operations.intersection(
              typos, Operations.concatenate(List.of(alphabetic, Automata.makeAnyString())));
      typos = Operations.determinize(typos, Operations.DEFAULT_DETERMINIZE_WORK_LIMIT);
    }
    CompiledAutomaton compiled = new CompiledAutomaton(typos, true, false);
    Set<String> words = new HashSet<>();
    for (Terms dictionary : dictionaries) {
      TermsEnum tokens = compiled.getTermsEnum(dictionary);
      for (BytesRef next = tokens.next(); next != null; next = tokens.next()) {
        words.add(next.utf8ToString());
      }
    }
    words.removeIf(token -> !IndexTokens.isWord(token));
    return words;
  }

  private static void addWord(
      Map<Similarity, Group> groups, @Nullable Similarity similarity, String token) {
    if (similarity != null) {
      group(groups, similarity).addWord(token);
    }
  }

  private static Group group(Map<Similarity, Group> groups, Similarity similarity) {
    return groups.computeIfAbsent(similarity, _ -> new Group());
  }
}
