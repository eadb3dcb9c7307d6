package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.Phrase;
import io.kodama.feature.search.index.Phrase.Mode;
import io.kodama.feature.search.index.Pieces;
import io.kodama.feature.search.index.Pieces.Piece;
import io.kodama.feature.search.index.SearchIndex.Selection;
import io.kodama.feature.search.index.SearchQuery.Kind;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.apache.lucene.document.LongField;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.IndexOrDocValuesQuery;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.search.PhraseQuery;
import org.apache.lucene.search.PrefixQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermInSetQuery;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;

/** Translates search criteria into Lucene queries. */
final class Selections {

  /** Above this number of rooms, checking each message's doc value is faster than a term query. */
  private static final int FEW_ROOMS = 50;

  /** Only this many segments of a phrase narrow the search; the caller checks the whole phrase. */
  private static final int MAX_PIECES = 32;

  private Selections() {}

  /** Matches the candidates for any of the selections. */
  static Query of(List<Selection> selections) {
    return either(selections.stream().map(Selections::all).toList());
  }

  private static Query either(List<Query> queries) {
    BooleanQuery.Builder any = new BooleanQuery.Builder();
    queries.forEach(query -> any.add(query, Occur.SHOULD));
    return queries.size() == 1 ? queries.getFirst() : any.build();
  }

  private static Query all(Selection selection) {
    BooleanQuery.Builder all = new BooleanQuery.Builder();
    all.add(MatchAllDocsQuery.INSTANCE, Occur.FILTER);
    for (Phrase phrase : selection.phrases()) {
      said(phrase).forEach(query -> all.add(query, Occur.FILTER));
    }
    for (Phrase phrase : selection.without()) {
      // The index is exact only for single words. Other exclusions are checked against the text.
      if (phrase.mode() == Mode.WORD && Pieces.of(phrase.text()).size() == 1) {
        said(phrase).forEach(query -> all.add(query, Occur.MUST_NOT));
      }
    }
    if (selection.from() != null) {
      all.add(anyOf(Documents.USER, selection.from(), UserId::toString), Occur.FILTER);
    }
    if (!selection.notFrom().isEmpty()) {
      all.add(anyOf(Documents.USER, selection.notFrom(), UserId::toString), Occur.MUST_NOT);
    }
    for (Kind kind : selection.has()) {
      all.add(new TermQuery(new Term(Documents.HAS, kind.name())), Occur.FILTER);
    }
    for (Kind kind : selection.hasNot()) {
      all.add(new TermQuery(new Term(Documents.HAS, kind.name())), Occur.MUST_NOT);
    }
    if (selection.start() != null || selection.end() != null) {
      all.add(
          LongField.newRangeQuery(
              Documents.TIME,
              selection.start() == null ? Long.MIN_VALUE : selection.start().toEpochMilli(),
              selection.end() == null ? Long.MAX_VALUE : selection.end().toEpochMilli() - 1),
          Occur.FILTER);
    }
    all.add(rooms(selection.rooms()), Occur.FILTER);
    return all.build();
  }

  private static Query rooms(Collection<RoomId> rooms) {
    Query byValue =
        NumericDocValuesField.newSlowSetQuery(
            Documents.ROOM_VALUE, rooms.stream().mapToLong(RoomId::value).toArray());
    return rooms.size() > FEW_ROOMS
        ? byValue
        : new IndexOrDocValuesQuery(anyOf(Documents.ROOM, rooms, RoomId::toString), byValue);
  }

  private static <T> Query anyOf(String field, Collection<T> values, Function<T, String> text) {
    return new TermInSetQuery(field, values.stream().map(text).map(BytesRef::new).toList());
  }

  /** Returns the queries for a phrase, all of which must match. */
  static List<Query> said(Phrase phrase) {
    List<Piece> pieces = Pieces.of(phrase.text()).stream().limit(MAX_PIECES).toList();
    if (pieces.isEmpty()) {
      return List.of();
    }
    Piece last = pieces.getLast();
    boolean isQuoted = phrase.mode() == Mode.QUOTED;
    boolean endsInPrefix = !last.isClose() && !isQuoted;
    boolean isLongPrefix = endsInPrefix && !beginning(last.text()).equals(last.text());
    List<Query> queries = new ArrayList<>();
    if (pieces.size() > 1 || !isLongPrefix || phrase.mode() == Mode.VERBATIM) {
      Query fromWord = inOrder(pieces, phrase.mode(), false);
      queries.add(
          isQuoted || pieces.getFirst().isClose()
              ? fromWord
              : either(List.of(fromWord, inOrder(pieces, phrase.mode(), true))));
    }
    if (isLongPrefix) {
      Term prefix = new Term(Documents.TEXT, Tokens.word(last.text()));
      queries.add(new ConstantScoreQuery(new PrefixQuery(prefix)));
    }
    return queries;
  }

  private static String beginning(String word) {
    int letters = Math.min(Tokens.BEGINNING, word.codePointCount(0, word.length()));
    return word.substring(0, word.offsetByCodePoints(0, letters));
  }

  /**
   * Matches the segments at consecutive positions. Runs are matched by bigrams, which are rarer
   * than single characters.
   *
   * @param startsInWord whether the first segment is matched from a later part of an identifier
   */
  private static Query inOrder(List<Piece> pieces, Mode mode, boolean startsInWord) {
    PhraseQuery.Builder phrase = new PhraseQuery.Builder();
    int place = 0;
    for (int index = 0; index < pieces.size(); index++) {
      Piece piece = pieces.get(index);
      if (mode == Mode.VERBATIM && piece.followsOperator()) {
        phrase.add(new Term(Documents.TEXT, Tokens.OPERATOR), place);
      }
      if (!piece.isClose()) {
        boolean isPrefix = index == pieces.size() - 1 && mode != Mode.QUOTED;
        String token =
            isPrefix ? Tokens.beginning(beginning(piece.text())) : Tokens.word(piece.text());
        boolean isPart = index == 0 && startsInWord;
        phrase.add(new Term(Documents.TEXT, isPart ? Tokens.part(token) : token), place++);
        continue;
      }
      String run = piece.text();
      int letters = run.codePointCount(0, run.length());
      for (int i = 0; i < Math.max(1, letters - 1); i++) {
        int from = run.offsetByCodePoints(0, i);
        int to = run.offsetByCodePoints(from, Math.min(2, letters));
        phrase.add(new Term(Documents.TEXT, run.substring(from, to)), place + i);
      }
      place += letters;
    }
    return phrase.build();
  }
}
