package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.Phrase;
import io.kodama.feature.search.index.Phrase.Mode;
import io.kodama.feature.search.index.Pieces;
import io.kodama.feature.search.index.Pieces.Piece;
import io.kodama.feature.search.index.SearchIndex.Selection;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.document.LongField;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BoostQuery;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermQuery;

/** Builds the scoring queries that order matching messages by relevance. */
final class Rank {

  /** The number of age buckets. Newer buckets score higher. */
  private static final int AGES = 4;

  private static final float BY_AGE = 0.5f;
  private static final float WHOLE_WORD = 1.5f;

  /** A message that contains the query as typed ranks above all others. */
  private static final float VERBATIM = 1_000;

  private Rank() {}

  /**
   * Returns the scoring queries.
   *
   * @param oldest the lowest message ID that is ranked
   * @param newest the highest message ID that is ranked
   */
  static List<Query> of(List<Selection> selections, long oldest, long newest) {
    List<Query> queries = new ArrayList<>();
    List<Phrase> phrases =
        selections.stream().flatMap(each -> each.phrases().stream()).distinct().toList();
    for (Phrase phrase : phrases) {
      if (phrase.mode() == Mode.VERBATIM) {
        Selections.said(phrase).stream()
            .limit(1)
            .forEach(query -> queries.add(new BoostQuery(new ConstantScoreQuery(query), VERBATIM)));
        continue;
      }
      queries.addAll(Selections.said(phrase));
      List<Piece> pieces = Pieces.of(phrase.text());
      if (!pieces.isEmpty()) {
        Piece last = pieces.getLast();
        String word = last.isClose() ? Tokens.together(last.text()) : Tokens.word(last.text());
        queries.add(new BoostQuery(new TermQuery(new Term(Documents.TEXT, word)), WHOLE_WORD));
      }
    }
    for (int i = 1; i < AGES; i++) {
      long from = oldest + (newest - oldest) / AGES * i;
      queries.add(
          new BoostQuery(
              new ConstantScoreQuery(LongField.newRangeQuery(Documents.ID, from, newest)), BY_AGE));
    }
    return queries;
  }
}
