package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.CloseHits.CloseHit;
import io.kodama.feature.search.index.CloseHits.Context;
import io.kodama.feature.search.index.CloseHits.Passage;
import io.kodama.feature.search.index.lucene.MessageDocuments.IndexedMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message that may be a close match, and its score. At most one nearby message, its context, can
 * make it a match, so that the server can verify and show that reason. Not thread-safe.
 */
final class Candidate {

  /** A name is rare in the text of messages, but says little about their subject. */
  private static final double NAME_SHARE = 0.3;

  /** A message of this many words loses a tenth of its score. */
  private static final double SHORT_LENGTH = 20;

  private static final double LENGTH_PENALTY = 0.15;

  private final IndexedMessage message;
  private final double authorFactor;
  private final boolean isByNamedAuthor;
  private final Evidence own;
  private final List<Passage> passages;
  private final boolean matchesAlone;
  private Evidence combined;
  private double topicScore;
  private @Nullable Context context;

  /**
   * @param authorFactor see {@link NamedAuthors#factorOf}
   * @param own the terms in the message's text and files
   */
  Candidate(IndexedMessage message, double authorFactor, Evidence own, List<Passage> passages) {
    this.message = message;
    this.authorFactor = authorFactor;
    this.isByNamedAuthor = authorFactor > 1;
    this.own = own;
    this.passages = passages;
    matchesAlone = own.isSufficient(isByNamedAuthor);
    combined = own;
  }

  /** Records that a nearby message has the subject. That affects the rank, but makes no match. */
  void addTopicScore(double score) {
    topicScore += score;
  }

  /** Lets the message match together with a nearby one, whose terms count with a share. */
  void offerContext(long seq, Evidence other, float share) {
    Evidence both = own.with(other, share);
    // The index cannot tell a question, so any other match is better than a possible answer.
    if ((matchesAlone || both.isSufficient(isByNamedAuthor))
        && (!isMatch() || isOnlyAnswer() || scoreOf(both) > score())) {
      accept(both, new Context(seq, !matchesAlone, false));
    }
  }

  /** Lets the message match as the answer to an earlier one, if that is a question. */
  void offerQuestion(long seq, Evidence question, float share) {
    if ((!isMatch() || isOnlyAnswer()) && question.isSufficient(isByNamedAuthor)) {
      Evidence both = own.with(question, share);
      if (!isMatch() || scoreOf(both) > score()) {
        accept(both, new Context(seq, true, true));
      }
    }
  }

  private void accept(Evidence both, Context nearby) {
    combined = both;
    context = nearby;
  }

  /** A long message contains more words by chance. */
  private double scoreOf(Evidence evidence) {
    double names = isByNamedAuthor ? own.fullNameScore() : own.nameScore();
    return (evidence.subjectScore() + topicScore + NAME_SHARE * names)
        * authorFactor
        * Math.pow(SHORT_LENGTH / (SHORT_LENGTH + message.length()), LENGTH_PENALTY);
  }

  IndexedMessage message() {
    return message;
  }

  double score() {
    return scoreOf(combined);
  }

  boolean matchesAlone() {
    return matchesAlone;
  }

  boolean isMatch() {
    return matchesAlone || context != null;
  }

  boolean isOnlyAnswer() {
    return context != null && context.mustBeQuestion();
  }

  boolean isComplete() {
    return !isOnlyAnswer() && combined.isComplete(isByNamedAuthor);
  }

  /**
   * @param text the terms in the message without its files
   */
  CloseHit toHit(Evidence text) {
    boolean needsFiles = !passages.isEmpty() && !text.isSufficient(isByNamedAuthor);
    return new CloseHit(message.position(), message.messageId(), passages, needsFiles, context);
  }
}
