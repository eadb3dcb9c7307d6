package io.kodama.feature.search.index.lucene;

import io.kodama.core.store.MessagePosition;
import io.kodama.feature.search.index.CloseHits;
import io.kodama.feature.search.index.CloseHits.CloseHit;
import io.kodama.feature.search.index.CloseHits.Passage;
import io.kodama.feature.search.index.Highlights;
import io.kodama.feature.search.index.HitQuery;
import io.kodama.feature.search.index.Phrase;
import io.kodama.feature.search.index.QueryTerm;
import io.kodama.feature.search.index.QueryTerm.Kind;
import io.kodama.feature.search.index.QueryTerms;
import io.kodama.feature.search.index.SearchIndex.Criteria;
import io.kodama.feature.search.index.WordForms;
import io.kodama.feature.search.index.lucene.MessageDocuments.IndexedMessage;
import io.kodama.feature.search.index.lucene.TermMatches.Tier;
import io.kodama.model.MessageId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.lucene.document.LongField;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.util.FixedBitSet;

/** One search for close matches. See docs/internals/search.md. */
final class CloseSearch {

  /** Looking for typos is expensive, so only the rarest words of a query are corrected. */
  private static final int MAX_CORRECTED_WORDS = 4;

  /** A query with more terms may be a sentence, which has function words. */
  private static final int MAX_KEYWORDS = 2;

  private static final int MESSAGE_CANDIDATES = 100;
  private static final int FILE_CANDIDATES = 60;

  /** The replies of one thread that are compared with its first message. */
  private static final int MAX_REPLIES = 500;

  /** The share of the query that a reply and its first message must each add to the other. */
  private static final float MIN_THREAD_CONTRIBUTION = 0.15f;

  private static final float FIRST_MESSAGE_SHARE = 0.8f;

  /** A match is omitted if its score is below this share of the best one. */
  private static final float MIN_RELATIVE_SCORE = 0.3f;

  /** A message of this many words loses a tenth of its score. */
  private static final double SHORT_LENGTH = 20;

  private static final double LENGTH_PENALTY = 0.15;

  /** Beyond this rank, a match must contain every word. */
  private static final int MAX_PARTIAL_MATCHES = 20;

  private final IndexSearcher searcher;
  private final DocSets docs;
  private final Criteria criteria;
  private final FixedBitSet searched;
  private final List<TermMatches> terms = new ArrayList<>();
  private final Map<Integer, Candidate> candidates = new HashMap<>();

  private record Candidate(
      int doc, IndexedMessage indexed, Evidence evidence, List<Passage> passages) {

    /** A long message contains more words by chance. */
    double score() {
      return evidence.score()
          * Math.pow(SHORT_LENGTH / (SHORT_LENGTH + indexed.length()), LENGTH_PENALTY);
    }
  }

  private CloseSearch(SnapshotSearcher searcher, Criteria criteria) throws IOException {
    this.searcher = searcher;
    this.docs = new DocSets(searcher);
    this.criteria = criteria;
    this.searched = docs.messagesOf(criteria.rooms());
  }

  static CloseHits run(
      SnapshotSearcher searcher, Criteria criteria, HitQuery.Close close, int limit)
      throws IOException {
    String field = close.filesOnly() ? MessageDocuments.FILE_TEXT : MessageDocuments.ID;
    boolean hasField =
        searcher.getLeafContexts().stream()
            .anyMatch(leaf -> leaf.reader().getFieldInfos().fieldInfo(field) != null);
    List<QueryTerm> terms = hasField ? QueryTerms.of(criteria.phrases()) : List.of();
    if (terms.isEmpty()) {
      return CloseHits.NONE;
    }
    CloseSearch search = new CloseSearch(searcher, criteria);
    search.matchTerms(terms);
    FixedBitSet allowed = search.allowedMessages(close);
    search.findFiles(allowed);
    if (!close.filesOnly()) {
      search.findMessages(allowed, limit);
    }
    return new CloseHits(search.rank(limit), search.highlights());
  }

  private void matchTerms(List<QueryTerm> queryTerms) throws IOException {
    TermVariants variants =
        new TermVariants(searcher.getIndexReader(), docs.fileChunks(), searched);
    FixedBitSet scratch = docs.empty();
    int total = searched.cardinality();
    for (QueryTerm term : queryTerms) {
      docs.checkpoint();
      TermMatches matches =
          new TermMatches(term, queryTerms.size() > MAX_KEYWORDS, docs, searched, total);
      matches.add(variants.formsOf(term), scratch);
      terms.add(matches);
    }
    for (TermMatches rare :
        terms.stream()
            .filter(each -> each.term().kind() == Kind.WORD)
            .filter(each -> WordForms.canVary(each.term().text()))
            .sorted(Comparator.comparingInt(TermMatches::count))
            .limit(MAX_CORRECTED_WORDS)
            .toList()) {
      docs.checkpoint();
      rare.add(variants.correctionsOf(rare.term().text(), rare.count() > 0), scratch);
    }
  }

  /** Applies the filters, the exclusions and the quoted phrases. */
  private FixedBitSet allowedMessages(HitQuery.Close close) throws IOException {
    FixedBitSet allowed = docs.empty();
    docs.addMatches(LuceneQueries.filters(criteria, searcher.getIndexReader()).build(), allowed);
    allowed.and(searched);
    FixedBitSet omitted = docs.empty();
    for (Phrase phrase : criteria.excluded()) {
      docs.addMatches(LuceneQueries.quoted(MessageDocuments.FILE_TEXT, phrase), omitted);
    }
    docs.fileChunks().addMessages(omitted);
    docs.addMatches(
        close.filesOnly()
            ? LuceneQueries.allPhrases(criteria.phrases())
            : LongField.newSetQuery(
                MessageDocuments.ID,
                close.skipped().stream().mapToLong(MessageId::value).toArray()),
        omitted);
    allowed.andNot(omitted);
    for (TermMatches term : terms) {
      if (term.term().kind() == Kind.QUOTED) {
        allowed.and(messagesIn(term.tiers(), _ -> true));
      }
    }
    return allowed;
  }

  private FixedBitSet messagesIn(List<Tier> tiers, Predicate<Tier> filter) throws IOException {
    FixedBitSet union = docs.empty();
    for (Tier tier : tiers.stream().filter(filter).toList()) {
      union.or(DocSets.iterator(tier.inMessages()));
      union.or(DocSets.iterator(tier.inFiles()));
    }
    return union;
  }

  private List<Integer> findBest(boolean inFiles, FixedBitSet allowed, int limit)
      throws IOException {
    List<Tier> tiers = terms.stream().flatMap(term -> term.tiers().stream()).toList();
    return TopCandidates.find(docs.leaves(), tiers, inFiles, allowed, limit);
  }

  private void findFiles(FixedBitSet allowed) throws IOException {
    PassageFinder passages = new PassageFinder(docs, terms, notableTerms());
    for (int doc : findBest(true, allowed, FILE_CANDIDATES)) {
      docs.checkpoint();
      Candidate candidate = candidate(doc);
      candidate.passages().addAll(passages.addMatches(doc, candidate.evidence()));
    }
  }

  private void findMessages(FixedBitSet allowed, int limit) throws IOException {
    List<Integer> best = findBest(false, allowed, MESSAGE_CANDIDATES + limit);
    for (int doc : best) {
      candidate(doc);
    }
    if (terms.size() > 1) {
      joinThreads(best.subList(0, Math.min(MESSAGE_CANDIDATES, best.size())), allowed);
    }
  }

  private Candidate candidate(int doc) throws IOException {
    Candidate candidate = candidates.get(doc);
    if (candidate == null) {
      IndexedMessage indexed = MessageDocuments.read(searcher.getLeafContexts(), doc);
      candidate = new Candidate(doc, indexed, Evidence.of(terms, doc), new ArrayList<>());
      candidates.put(doc, candidate);
    }
    return candidate;
  }

  /** Lets a reply match together with the first message of its thread. */
  private void joinThreads(List<Integer> best, FixedBitSet allowed) throws IOException {
    ThreadLinks links = new ThreadLinks(searcher.getIndexReader());
    for (int doc : best) {
      IndexedMessage message = candidate(doc).indexed();
      MessagePosition thread = message.thread();
      if (thread == null) {
        for (int reply : links.findReplies(message.position(), allowed, MAX_REPLIES)) {
          join(doc, reply);
        }
      } else {
        for (int root : links.find(thread, searched)) {
          join(root, doc);
        }
      }
    }
  }

  private void join(int rootDoc, int replyDoc) throws IOException {
    Evidence root = Evidence.of(terms, rootDoc);
    Evidence reply = Evidence.of(terms, replyDoc);
    if (reply.coverageBeyond(root) >= MIN_THREAD_CONTRIBUTION
        && root.coverageBeyond(reply) >= MIN_THREAD_CONTRIBUTION) {
      candidate(replyDoc).evidence().addAll(root, FIRST_MESSAGE_SHARE);
    }
  }

  private List<CloseHit> rank(int limit) {
    List<Candidate> ranked =
        candidates.values().stream()
            .filter(candidate -> candidate.evidence().isSufficient())
            .sorted(
                Comparator.comparingDouble(Candidate::score)
                    .thenComparingLong(each -> each.indexed().messageId().value())
                    .reversed())
            .toList();
    List<CloseHit> hits = new ArrayList<>();
    for (Candidate candidate : ranked) {
      Evidence evidence = candidate.evidence();
      boolean isGoodPart =
          hits.size() < MAX_PARTIAL_MATCHES
              && candidate.score() >= MIN_RELATIVE_SCORE * ranked.getFirst().score();
      if (hits.size() < limit && (isGoodPart || evidence.isComplete())) {
        hits.add(toHit(candidate));
      }
    }
    return hits;
  }

  private CloseHit toHit(Candidate candidate) {
    IndexedMessage message = candidate.indexed();
    boolean needsFiles =
        !candidate.passages().isEmpty() && !Evidence.of(terms, candidate.doc()).isSufficient();
    return new CloseHit(message.position(), message.messageId(), candidate.passages(), needsFiles);
  }

  /** Returns the terms to highlight. Those of a sentence exclude its function words. */
  private List<TermMatches> notableTerms() {
    List<TermMatches> notable = terms.stream().filter(term -> !term.isFiller()).toList();
    return terms.size() <= MAX_KEYWORDS || notable.isEmpty() ? terms : notable;
  }

  private Highlights highlights() {
    Set<String> words = new HashSet<>();
    Set<String> fragments = new HashSet<>();
    for (TermMatches term : notableTerms()) {
      for (TermVariants.Group group : term.variants()) {
        words.addAll(group.words);
        fragments.addAll(group.fragments);
      }
    }
    return new Highlights(words, fragments);
  }
}
