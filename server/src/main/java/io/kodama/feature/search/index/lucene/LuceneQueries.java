package io.kodama.feature.search.index.lucene;

import io.kodama.core.store.MessagePosition;
import io.kodama.feature.search.index.Compounds;
import io.kodama.feature.search.index.Phrase;
import io.kodama.feature.search.index.Phrase.Mode;
import io.kodama.feature.search.index.SearchIndex.Criteria;
import io.kodama.feature.search.index.SearchIndex.Subset;
import io.kodama.feature.search.index.SearchQuery.Kind;
import io.kodama.feature.search.index.Spelling;
import io.kodama.feature.search.index.TextSegmenter;
import io.kodama.feature.search.index.TextSegmenter.Segment;
import io.kodama.model.CodePoints;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.apache.lucene.document.LongField;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.FieldExistsQuery;
import org.apache.lucene.search.IndexOrDocValuesQuery;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.search.PhraseQuery;
import org.apache.lucene.search.PrefixQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermInSetQuery;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;

/** Translates search criteria into Lucene queries. */
final class LuceneQueries {

  /** Above this number of rooms, checking each message's doc value is faster than a term query. */
  private static final int MAX_ROOMS_FOR_TERM_QUERY = 50;

  /** Only this many segments of a phrase narrow the search; the caller checks the whole phrase. */
  private static final int MAX_SEGMENTS = 32;

  /** A longer query is a pasted text, and its words match only as typed. Bounds the clauses. */
  private static final int MAX_EXPANDED_PHRASES = 10;

  /** Only this many terms narrow the search for a part of a compound. */
  private static final int MAX_COMPOUND_TERMS = 10;

  private LuceneQueries() {}

  /** Matches the candidates for any of the selections. */
  static Query of(List<Criteria> selections, IndexReader reader) throws IOException {
    List<Query> any = new ArrayList<>();
    for (Criteria selection : selections) {
      any.add(
          filters(selection, reader)
              .add(allPhrases(selection.phrases()), Occur.FILTER)
              .add(roomFilter(selection.rooms()), Occur.FILTER)
              .build());
    }
    return union(any);
  }

  /** Matches the candidates for a phrase as whole words, with or without its separators. */
  static Query quoted(String field, Phrase phrase) {
    return orJoined(field, phrase, inOrder(field, segmentsOf(phrase), Mode.QUOTED, false));
  }

  /** Like {@link #quoted}. The number can also end an identifier, as in {@code v2.14}. */
  static Query number(String field, String text) {
    Phrase phrase = new Phrase(text, Mode.QUOTED);
    return union(
        List.of(quoted(field, phrase), inOrder(field, segmentsOf(phrase), Mode.QUOTED, true)));
  }

  private static Query orJoined(String field, Phrase phrase, Query asTyped) {
    Phrase joined = phrase.joined();
    return joined == null
        ? asTyped
        : union(List.of(asTyped, inOrder(field, segmentsOf(joined), Mode.QUOTED, false)));
  }

  private static List<Segment> segmentsOf(Phrase phrase) {
    return TextSegmenter.split(phrase.text()).stream().limit(MAX_SEGMENTS).toList();
  }

  static Query union(List<Query> queries) {
    BooleanQuery.Builder any = new BooleanQuery.Builder();
    queries.forEach(query -> any.add(query, Occur.SHOULD));
    return queries.size() == 1 ? queries.getFirst() : any.build();
  }

  static Query allPhrases(List<Phrase> phrases) {
    BooleanQuery.Builder all = new BooleanQuery.Builder();
    all.add(MatchAllDocsQuery.INSTANCE, Occur.FILTER);
    for (Phrase phrase : phrases) {
      if (phrases.size() > MAX_EXPANDED_PHRASES || phrase.mode() == Mode.VERBATIM) {
        phraseQueries(phrase).forEach(query -> all.add(query, Occur.FILTER));
      } else if (phrase.mode() == Mode.QUOTED) {
        all.add(quoted(MessageDocuments.TEXT, phrase), Occur.FILTER);
      } else {
        all.add(orJoined(MessageDocuments.TEXT, phrase, expand(phrase)), Occur.FILTER);
      }
    }
    return all.build();
  }

  /** Matches the documents, in any room, that pass the filters and the exclusions. */
  static BooleanQuery.Builder filters(Criteria selection, IndexReader reader) throws IOException {
    BooleanQuery.Builder all = new BooleanQuery.Builder();
    all.add(MatchAllDocsQuery.INSTANCE, Occur.FILTER);
    for (Phrase phrase : selection.excluded()) {
      // The index is exact only for single words. Other exclusions are checked against the text.
      if (phrase.mode() == Mode.WORD && TextSegmenter.split(phrase.text()).size() == 1) {
        phraseQueries(phrase).forEach(query -> all.add(query, Occur.MUST_NOT));
      }
    }
    if (selection.from() != null) {
      all.add(anyOf(MessageDocuments.USER, selection.from(), UserId::toString), Occur.FILTER);
    }
    if (!selection.notFrom().isEmpty()) {
      all.add(anyOf(MessageDocuments.USER, selection.notFrom(), UserId::toString), Occur.MUST_NOT);
    }
    for (Kind kind : selection.has()) {
      all.add(new TermQuery(new Term(MessageDocuments.HAS, kind.name())), Occur.FILTER);
    }
    for (Kind kind : selection.hasNot()) {
      all.add(new TermQuery(new Term(MessageDocuments.HAS, kind.name())), Occur.MUST_NOT);
    }
    if (selection.start() != null || selection.end() != null) {
      all.add(
          LongField.newRangeQuery(
              MessageDocuments.TIME,
              selection.start() == null ? Long.MIN_VALUE : selection.start().toEpochMilli(),
              selection.end() == null ? Long.MAX_VALUE : selection.end().toEpochMilli() - 1),
          Occur.FILTER);
    }
    Subset subset = selection.subset();
    if (subset != null) {
      if (subset.only() != null) {
        all.add(atAnyOf(subset.only()), Occur.FILTER);
      }
      all.add(atAnyOf(subset.except()), Occur.MUST_NOT);
      if (Boolean.TRUE.equals(subset.inThread())) {
        all.add(new ThreadLinks(reader).inThreads(selection.rooms()), Occur.FILTER);
      } else if (subset.inThread() != null) {
        all.add(new FieldExistsQuery(MessageDocuments.THREAD_SEQ), Occur.MUST_NOT);
      }
    }
    return all;
  }

  private static Query atAnyOf(Set<MessagePosition> positions) {
    return new TermInSetQuery(
        MessageDocuments.POSITION, positions.stream().map(MessageDocuments::encode).toList());
  }

  /** Matches a word in each of its spellings, also inside compounds. */
  private static Query expand(Phrase word) {
    List<Query> any = new ArrayList<>();
    for (Spelling spelling : Spelling.of(word.text())) {
      any.add(
          intersection(
              phraseQueries(any.isEmpty() ? word : new Phrase(spelling.text(), Mode.WORD))));
      List<Query> terms =
          Compounds.queryTerms(spelling.text()).stream()
              .limit(MAX_COMPOUND_TERMS)
              .<Query>map(term -> new TermQuery(new Term(MessageDocuments.COMPOUND, term)))
              .toList();
      if (!terms.isEmpty()) {
        any.add(intersection(terms));
      }
    }
    return union(any);
  }

  private static Query intersection(List<Query> queries) {
    BooleanQuery.Builder all = new BooleanQuery.Builder();
    queries.forEach(query -> all.add(query, Occur.FILTER));
    return all.build();
  }

  static Query roomFilter(Collection<RoomId> rooms) {
    Query byValue =
        NumericDocValuesField.newSlowSetQuery(
            MessageDocuments.ROOM_VALUE, rooms.stream().mapToLong(RoomId::value).toArray());
    return rooms.size() > MAX_ROOMS_FOR_TERM_QUERY
        ? byValue
        : new IndexOrDocValuesQuery(anyOf(MessageDocuments.ROOM, rooms, RoomId::toString), byValue);
  }

  private static <T> Query anyOf(String field, Collection<T> values, Function<T, String> text) {
    return new TermInSetQuery(field, values.stream().map(text).map(BytesRef::new).toList());
  }

  /** Returns the queries for a phrase, all of which must match. */
  static List<Query> phraseQueries(Phrase phrase) {
    List<Segment> segments = segmentsOf(phrase);
    if (segments.isEmpty()) {
      return List.of();
    }
    Segment last = segments.getLast();
    boolean isQuoted = phrase.mode() == Mode.QUOTED;
    boolean endsInPrefix = !last.isUnsegmented() && !isQuoted;
    boolean isLongPrefix = endsInPrefix && !prefixOf(last.text()).equals(last.text());
    List<Query> queries = new ArrayList<>();
    if (segments.size() > 1 || !isLongPrefix || phrase.mode() == Mode.VERBATIM) {
      Query fromWord = inOrder(MessageDocuments.TEXT, segments, phrase.mode(), false);
      queries.add(
          isQuoted || segments.getFirst().isUnsegmented()
              ? fromWord
              : union(
                  List.of(
                      fromWord, inOrder(MessageDocuments.TEXT, segments, phrase.mode(), true))));
    }
    if (isLongPrefix) {
      Term prefix = new Term(MessageDocuments.TEXT, IndexTokens.wordToken(last.text()));
      queries.add(new ConstantScoreQuery(new PrefixQuery(prefix)));
    }
    return queries;
  }

  private static String prefixOf(String word) {
    return CodePoints.truncate(word, IndexTokens.MAX_PREFIX_LENGTH);
  }

  /**
   * Matches the segments at consecutive positions. Runs are matched by bigrams, which are rarer
   * than single characters.
   *
   * @param startsInWord whether the first segment is matched from a later part of an identifier
   */
  private static Query inOrder(
      String field, List<Segment> segments, Mode mode, boolean startsInWord) {
    PhraseQuery.Builder phrase = new PhraseQuery.Builder();
    int position = 0;
    for (int index = 0; index < segments.size(); index++) {
      Segment segment = segments.get(index);
      if (mode == Mode.VERBATIM && segment.followsOperator()) {
        phrase.add(new Term(field, IndexTokens.OPERATOR), position);
      }
      if (!segment.isUnsegmented()) {
        boolean isPrefix = index == segments.size() - 1 && mode != Mode.QUOTED;
        String token =
            isPrefix
                ? IndexTokens.prefixToken(prefixOf(segment.text()))
                : IndexTokens.wordToken(segment.text());
        boolean isPart = index == 0 && startsInWord;
        phrase.add(new Term(field, isPart ? IndexTokens.partToken(token) : token), position++);
        continue;
      }
      String run = segment.text();
      int letters = run.codePointCount(0, run.length());
      for (int i = 0; i < Math.max(1, letters - 1); i++) {
        int from = run.offsetByCodePoints(0, i);
        int to = run.offsetByCodePoints(from, Math.min(2, letters));
        phrase.add(new Term(field, run.substring(from, to)), position + i);
      }
      position += letters;
    }
    return phrase.build();
  }
}
