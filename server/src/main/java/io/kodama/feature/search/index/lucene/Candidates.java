package io.kodama.feature.search.index.lucene;

import io.kodama.core.store.MessagePosition;
import io.kodama.feature.search.index.CloseHits.CloseHit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.lucene.util.Bits;

/**
 * Combines the candidates of one search with the messages around them, and ranks them. Not
 * thread-safe.
 */
final class Candidates {

  /** The replies of one thread that are compared with its first message. */
  private static final int MAX_REPLIES = 500;

  /** The share of the subject that a message must add to its context to match together with it. */
  private static final float MIN_CONTRIBUTION = 0.15f;

  /** The share of their weights that the terms of a message's context have. */
  private static final float FIRST_MESSAGE_SHARE = 0.8f;

  private static final float NEIGHBOR_SHARE = 0.3f;

  /** The share of a message's score that its neighbors gain, the nearest first. */
  private static final float[] TOPIC_SHARES = {0.2f, 0.15f, 0.1f, 0.1f};

  /** Only this many neighbors on each side can be a message's context. */
  private static final int CONTEXT_REACH = 2;

  /** A match is omitted if its score is below this share of the best one. */
  private static final float MIN_RELATIVE_SCORE = 0.3f;

  /** Beyond this rank, a match must contain every word. */
  private static final int MAX_PARTIAL_MATCHES = 20;

  /** These are returned in addition to the limit, because most of them follow no question. */
  private static final int MAX_POSSIBLE_ANSWERS = 12;

  private final DocSets docs;
  private final Neighbors neighbors;
  private final List<TermMatches> terms;
  private final NamedAuthors authors;
  private final Bits allowed;
  private final Map<Integer, Candidate> candidates = new HashMap<>();
  private final Map<Integer, Evidence> texts = new HashMap<>();

  /**
   * @param allowed the messages that can be results. Others can only be their context.
   */
  Candidates(
      DocSets docs,
      Neighbors neighbors,
      List<TermMatches> terms,
      NamedAuthors authors,
      Bits allowed) {
    this.docs = docs;
    this.neighbors = neighbors;
    this.terms = terms;
    this.authors = authors;
    this.allowed = allowed;
  }

  /** Adds an allowed message with its files. Call this before {@link #add}. */
  void addWithFiles(int doc, PassageFinder finder) throws IOException {
    Evidence evidence = Evidence.of(terms, doc);
    var passages = finder.addMatches(doc, evidence);
    candidates.put(
        doc, new Candidate(neighbors.read(doc), authors.factorOf(doc), evidence, passages));
  }

  /** Adds a message that has terms of the query, and the messages around it, where allowed. */
  void add(int doc) throws IOException {
    docs.checkpoint();
    if (allowed.get(doc)) {
      candidate(doc);
    }
    MessagePosition thread = neighbors.read(doc).thread();
    List<Integer> replies = thread == null ? neighbors.repliesTo(doc) : List.of();
    for (int i = 0; i < Math.min(MAX_REPLIES, replies.size()); i++) {
      joinThread(doc, replies.get(i));
    }
    for (int root : thread == null ? List.<Integer>of() : neighbors.firstMessageOf(thread, doc)) {
      joinThread(root, doc);
    }
    lendToAll(doc, replies.stream().limit(Neighbors.REACH).toList(), true);
    // A message with a thread has its answers there.
    lendToAll(doc, neighbors.after(doc), replies.isEmpty());
    lendToAll(doc, neighbors.before(doc), false);
  }

  /** Lets a reply match together with the first message of its thread. */
  private void joinThread(int root, int reply) throws IOException {
    if (allowed.get(reply)
        && textOf(reply).coverageBeyond(textOf(root)) >= MIN_CONTRIBUTION
        && textOf(root).coverageBeyond(textOf(reply)) >= MIN_CONTRIBUTION) {
      candidate(reply).offerContext(seqOf(root), textOf(root), FIRST_MESSAGE_SHARE);
    }
  }

  /**
   * Adds to the scores of a message's neighbors on one side, and offers it as their context.
   *
   * @param others the nearest first
   * @param canAnswer whether they can match without terms of their own
   */
  private void lendToAll(int doc, List<Integer> others, boolean canAnswer) throws IOException {
    Evidence context = textOf(doc);
    boolean isSpecific = context.hasRareSubject() || context.isComplete(false);
    for (int distance = 0; distance < others.size(); distance++) {
      int other = others.get(distance);
      if (!allowed.get(other)) {
        continue;
      }
      Candidate candidate = candidate(other);
      if (terms.size() > 1) { // the matches of one word stay in the order of time
        candidate.addTopicScore(TOPIC_SHARES[distance] * context.subjectScore());
      }
      if (isSpecific && distance < CONTEXT_REACH && !candidate.matchesAlone()) {
        Evidence own = textOf(other);
        if (own.hasRareSubject() && own.coverageBeyond(context) >= MIN_CONTRIBUTION) {
          candidate.offerContext(seqOf(doc), context, NEIGHBOR_SHARE);
        }
        if (canAnswer) {
          candidate.offerQuestion(seqOf(doc), context, NEIGHBOR_SHARE);
        }
      }
    }
  }

  private long seqOf(int doc) throws IOException {
    return neighbors.read(doc).position().seq();
  }

  private Evidence textOf(int doc) {
    return texts.computeIfAbsent(doc, _ -> Evidence.of(terms, doc));
  }

  private Candidate candidate(int doc) throws IOException {
    Candidate candidate = candidates.get(doc);
    if (candidate == null) {
      candidate = new Candidate(neighbors.read(doc), authors.factorOf(doc), textOf(doc), List.of());
      candidates.put(doc, candidate);
    }
    return candidate;
  }

  /** Returns the matches, best first. */
  List<CloseHit> rank(int limit) {
    List<Integer> ranked =
        candidates.keySet().stream()
            .filter(doc -> at(doc).isMatch())
            .sorted(
                Comparator.comparingDouble((Integer doc) -> at(doc).score())
                    .thenComparingLong(doc -> at(doc).message().messageId().value())
                    .reversed())
            .toList();
    List<CloseHit> hits = new ArrayList<>();
    int answers = 0;
    for (int doc : ranked) {
      Candidate candidate = at(doc);
      int rank = hits.size() - answers;
      boolean isGoodPart =
          rank < MAX_PARTIAL_MATCHES
              && (candidate.score() >= MIN_RELATIVE_SCORE * at(ranked.getFirst()).score()
                  || textOf(doc).nameScore() > 0);
      if (rank >= limit) {
        break;
      } else if (!candidate.isOnlyAnswer() && (isGoodPart || candidate.isComplete())) {
        hits.add(candidate.toHit(textOf(doc)));
      } else if (isGoodPart && answers < MAX_POSSIBLE_ANSWERS) {
        hits.add(candidate.toHit(textOf(doc)));
        answers++;
      }
    }
    return hits;
  }

  private Candidate at(int doc) {
    return Objects.requireNonNull(candidates.get(doc));
  }
}
