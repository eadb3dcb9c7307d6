package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.AuthorName;
import io.kodama.feature.search.index.CloseHits;
import io.kodama.feature.search.index.Highlights;
import io.kodama.feature.search.index.HitQuery;
import io.kodama.feature.search.index.Phrase;
import io.kodama.feature.search.index.QueryTerm;
import io.kodama.feature.search.index.QueryTerm.Kind;
import io.kodama.feature.search.index.QueryTerms;
import io.kodama.feature.search.index.SearchIndex.Criteria;
import io.kodama.feature.search.index.WordForms;
import io.kodama.feature.search.index.lucene.TermMatches.Tier;
import io.kodama.feature.search.index.lucene.TopCandidates.WeightedSet;
import io.kodama.model.MessageId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.lucene.document.LongField;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.util.BitSet;
import org.apache.lucene.util.FixedBitSet;

/** One search for close matches. See docs/internals/search.md. */
final class CloseSearch {

  /** Looking for typos is expensive, so only the rarest words of a query are corrected. */
  private static final int MAX_CORRECTED_WORDS = 4;

  /** A query with more terms may be a sentence, which has function words. */
  private static final int MAX_KEYWORDS = 2;

  private static final int MESSAGE_CANDIDATES = 100;
  private static final int FILE_CANDIDATES = 60;

  private final IndexSearcher searcher;
  private final DocSets docs;
  private final Criteria criteria;
  private final FixedBitSet searched;
  private final NamedAuthors authors;
  private final List<TermMatches> terms = new ArrayList<>();

  private CloseSearch(SnapshotSearcher searcher, Criteria criteria, List<AuthorName> names)
      throws IOException {
    this.searcher = searcher;
    this.docs = new DocSets(searcher);
    this.criteria = criteria;
    this.searched = docs.messagesOf(criteria.rooms());
    this.authors = NamedAuthors.of(names, docs, searched);
  }

  static CloseHits run(
      SnapshotSearcher searcher, Criteria criteria, HitQuery.Close close, int limit)
      throws IOException {
    String field = close.filesOnly() ? MessageDocuments.FILE_TEXT : MessageDocuments.ID;
    boolean hasField =
        searcher.getLeafContexts().stream()
            .anyMatch(leaf -> leaf.reader().getFieldInfos().fieldInfo(field) != null);
    if (!hasField || QueryTerms.of(criteria.phrases()).isEmpty()) {
      return CloseHits.NONE;
    }
    CloseSearch search =
        new CloseSearch(searcher, criteria, Objects.requireNonNullElse(close.names(), List.of()));
    search.matchTerms();
    return search.find(close, limit);
  }

  private CloseHits find(HitQuery.Close close, int limit) throws IOException {
    FixedBitSet exact = exactMatches(close);
    FixedBitSet allowed = allowedMessages(exact);
    var neighbors = new Neighbors(docs, new ThreadLinks(searcher.getIndexReader()), searched);
    var candidates = new Candidates(docs, neighbors, terms, authors, allowed);
    var passages = new PassageFinder(docs, terms, notableTerms());
    for (int doc : findBest(terms.stream(), Tier::inFiles, allowed, FILE_CANDIDATES)) {
      docs.checkpoint();
      candidates.addWithFiles(doc, passages);
    }
    if (!close.filesOnly()) {
      for (int doc : findMessages(allowed, exact, limit)) {
        candidates.add(doc);
      }
    }
    return new CloseHits(candidates.rank(limit), highlights());
  }

  private void matchTerms() throws IOException {
    TermVariants variants =
        new TermVariants(searcher.getIndexReader(), docs.fileChunks(), searched);
    int total = searched.cardinality();
    List<QueryTerm> queryTerms = QueryTerms.of(criteria.phrases(), authors.names());
    for (QueryTerm term : queryTerms) {
      docs.checkpoint();
      TermMatches matches =
          new TermMatches(term, queryTerms.size() > MAX_KEYWORDS, docs, searched, total);
      matches.add(variants.formsOf(term));
      terms.add(matches);
    }
    for (TermMatches rare :
        terms.stream()
            .filter(each -> each.term().kind() == Kind.WORD && !each.term().isGrammar())
            .filter(each -> WordForms.canVary(each.term().text()))
            .sorted(Comparator.comparingInt(TermMatches::count))
            .limit(MAX_CORRECTED_WORDS)
            .toList()) {
      docs.checkpoint();
      rare.add(variants.correctionsOf(rare.term().text(), rare.count() > 0));
    }
  }

  private FixedBitSet exactMatches(HitQuery.Close close) throws IOException {
    FixedBitSet exact = docs.empty();
    docs.addMatches(
        close.filesOnly()
            ? LuceneQueries.allPhrases(criteria.phrases())
            : LongField.newSetQuery(
                MessageDocuments.ID,
                close.skipped().stream().mapToLong(MessageId::value).toArray()),
        exact);
    exact.and(searched);
    return exact;
  }

  /** Applies the filters, the exclusions and the quoted phrases. */
  private FixedBitSet allowedMessages(FixedBitSet exact) throws IOException {
    FixedBitSet allowed = docs.empty();
    docs.addMatches(LuceneQueries.filters(criteria, searcher.getIndexReader()).build(), allowed);
    allowed.and(searched);
    FixedBitSet omitted = docs.empty();
    for (Phrase phrase : criteria.excluded()) {
      docs.addMatches(LuceneQueries.quoted(MessageDocuments.FILE_TEXT, phrase), omitted);
    }
    docs.fileChunks().addMessages(omitted);
    allowed.andNot(exact);
    allowed.andNot(omitted);
    for (TermMatches term : terms) {
      if (term.term().kind() == Kind.QUOTED) {
        allowed.and(messagesIn(term.tiers()));
      }
    }
    return allowed;
  }

  private FixedBitSet messagesIn(List<Tier> tiers) throws IOException {
    FixedBitSet union = docs.empty();
    for (Tier tier : tiers) {
      union.or(DocSets.iterator(tier.inMessages()));
      union.or(DocSets.iterator(tier.inFiles()));
    }
    return union;
  }

  private List<Integer> findBest(
      Stream<TermMatches> among, Function<Tier, BitSet> set, FixedBitSet eligible, int limit)
      throws IOException {
    List<WeightedSet> sets =
        among
            .flatMap(term -> term.tiers().stream())
            .map(tier -> new WeightedSet(set.apply(tier), tier.weight()))
            .toList();
    return TopCandidates.find(docs, sets, eligible, limit);
  }

  /** Returns the messages whose own text matches best. */
  private Set<Integer> findMessages(FixedBitSet allowed, FixedBitSet exact, int limit)
      throws IOException {
    Set<Integer> best =
        new LinkedHashSet<>(
            findBest(terms.stream(), Tier::inMessages, allowed, MESSAGE_CANDIDATES + limit));
    if (!authors.names().isEmpty()) {
      FixedBitSet written = authors.messages().clone();
      written.and(allowed);
      best.addAll(findBest(subjectTerms(), Tier::inMessages, written, MESSAGE_CANDIDATES));
    }
    // An exact match, or a message of another author, can be the question for an allowed one.
    exact.forEach(0, exact.length(), 0, best::add);
    if (criteria.from() != null) {
      best.addAll(findBest(subjectTerms(), Tier::inMessages, searched, MESSAGE_CANDIDATES));
    }
    return best;
  }

  private Stream<TermMatches> subjectTerms() {
    return terms.stream().filter(term -> !term.term().isName());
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
