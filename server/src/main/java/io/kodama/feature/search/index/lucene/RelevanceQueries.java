package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.Phrase;
import io.kodama.feature.search.index.Phrase.Mode;
import io.kodama.feature.search.index.SearchIndex.Criteria;
import io.kodama.feature.search.index.TextSegmenter;
import io.kodama.feature.search.index.TextSegmenter.Segment;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.document.LongField;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BoostQuery;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermQuery;

/** Builds the scoring queries that order matching messages by relevance. */
final class RelevanceQueries {

  /** The number of age buckets. Newer buckets score higher. */
  private static final int AGE_BUCKETS = 4;

  private static final float RECENCY_BOOST = 0.5f;
  private static final float WHOLE_WORD_BOOST = 1.5f;

  /** A message that contains the query as typed ranks above all others. */
  private static final float VERBATIM_BOOST = 1_000;

  private RelevanceQueries() {}

  /**
   * Returns the scoring queries.
   *
   * @param oldest the lowest message ID that is ranked
   * @param newest the highest message ID that is ranked
   */
  static List<Query> of(List<Criteria> selections, long oldest, long newest) {
    List<Query> queries = new ArrayList<>();
    List<Phrase> phrases =
        selections.stream().flatMap(each -> each.phrases().stream()).distinct().toList();
    for (Phrase phrase : phrases) {
      if (phrase.mode() == Mode.VERBATIM) {
        LuceneQueries.phraseQueries(phrase).stream()
            .limit(1)
            .forEach(
                query ->
                    queries.add(new BoostQuery(new ConstantScoreQuery(query), VERBATIM_BOOST)));
        continue;
      }
      queries.addAll(LuceneQueries.phraseQueries(phrase));
      List<Segment> segments = TextSegmenter.split(phrase.text());
      if (!segments.isEmpty()) {
        Segment last = segments.getLast();
        String word =
            last.isUnsegmented()
                ? IndexTokens.kanjiRunToken(last.text())
                : IndexTokens.wordToken(last.text());
        queries.add(
            new BoostQuery(new TermQuery(new Term(MessageDocuments.TEXT, word)), WHOLE_WORD_BOOST));
      }
    }
    for (int i = 1; i < AGE_BUCKETS; i++) {
      long from = oldest + (newest - oldest) / AGE_BUCKETS * i;
      queries.add(
          new BoostQuery(
              new ConstantScoreQuery(LongField.newRangeQuery(MessageDocuments.ID, from, newest)),
              RECENCY_BOOST));
    }
    return queries;
  }
}
