package io.kodama.feature.search;

import io.kodama.feature.search.FileTextSource.PassageKey;
import io.kodama.feature.search.FileTextSource.PassageText;
import io.kodama.feature.search.SearchFilterResolver.Interpretation;
import io.kodama.feature.search.index.CloseHits.CloseHit;
import io.kodama.feature.search.index.CloseHits.Context;
import io.kodama.feature.search.index.Highlights;
import io.kodama.feature.search.index.Phrase;
import io.kodama.feature.search.index.Phrase.SearchableText;
import io.kodama.feature.search.index.QueryTerms;
import io.kodama.feature.search.index.SecondaryTexts;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.FoldedText.Span;
import io.kodama.model.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks the index's candidates for close matches against the stored messages and files, and finds
 * their highlights.
 *
 * @param query the interpretation whose filters, quotes and exclusions apply
 * @param exact all interpretations. A message that matches one is no close match.
 */
record CloseMatchVerifier(Interpretation query, List<Interpretation> exact, Highlights highlights) {

  /** A question mark outside a URL, or a question particle at the end of a sentence. */
  private static final Pattern QUESTION = Pattern.compile("\\?(?![\\w&=%])|[？؟]|[か吗嗎呢](。|\\s|$)");

  /**
   * @param matches the ranges in the message's content, in ascending order
   * @param context the nearby message without which this one would not match, if any
   */
  record CloseMatch(
      Message message, List<Span> matches, List<FileMatch> files, @Nullable CloseMatch context) {

    CloseMatch(Message message, List<Span> matches) {
      this(message, matches, List.of(), null);
    }
  }

  record FileMatch(FileId file, Excerpt excerpt, @Nullable Integer page) {}

  /** Returns the passages that {@link #verify} needs. */
  static List<PassageKey> passagesOf(CloseHit hit, Message message) {
    List<Attachment> files = message.allFiles();
    return hit.passages().stream()
        .filter(passage -> passage.file() < files.size())
        .map(passage -> new PassageKey(files.get(passage.file()).fileId(), passage.number()))
        .toList();
  }

  /** Returns null unless a hit's neighbor still has a word of the query, and no excluded one. */
  @Nullable CloseMatch verifyContext(Message neighbor) {
    List<Span> spans = highlight(neighbor.content());
    return !neighbor.isDeleted()
            && !new ExactMatcher(neighbor).isExcludedBy(query)
            && (!spans.isEmpty() || matchesSecondaryText(neighbor))
        ? new CloseMatch(neighbor, spans)
        : null;
  }

  /**
   * @param context the result of {@link #verifyContext}, or null if there is no such message
   */
  Optional<CloseMatch> verify(
      CloseHit hit,
      Message message,
      @Nullable CloseMatch context,
      Map<PassageKey, PassageText> texts) {
    ExactMatcher matcher = new ExactMatcher(message);
    if (!hit.messageId().equals(message.messageId())
        || !matcher.isAllowedBy(query)
        || matcher.match(exact).isPresent()) {
      return Optional.empty();
    }
    List<Phrase> missing = new ArrayList<>(quoted());
    missing.removeIf(phrase -> matcher.find(phrase).isPresent());
    Map<FileId, FileMatch> files = new LinkedHashMap<>();
    for (PassageKey key : passagesOf(hit, message)) {
      PassageText passage = texts.get(key);
      List<Span> spans = passage == null ? List.of() : highlight(passage.text());
      if (passage != null && !spans.isEmpty()) {
        SearchableText text = new SearchableText(passage.text());
        missing.removeIf(phrase -> !phrase.findIn(text).isEmpty());
        files.putIfAbsent(
            key.file(),
            new FileMatch(key.file(), Excerpt.of(passage.text(), spans), passage.page()));
      }
    }
    if (hit.needsFiles() && files.isEmpty()) {
      return Optional.empty();
    }
    List<Span> spans = highlight(message.content());
    boolean hasMatch = !spans.isEmpty() || !files.isEmpty() || matchesSecondaryText(message);
    Context nearby = hit.context();
    boolean needsContext = nearby != null && (nearby.needed() || !hasMatch);
    if (nearby != null && needsContext) {
      hasMatch =
          context != null
              && ((hasMatch && !nearby.mustBeQuestion()) || answers(message, context.message()));
    }
    return hasMatch && missing.isEmpty()
        ? Optional.of(
            new CloseMatch(
                message, spans, List.copyOf(files.values()), needsContext ? context : null))
        : Optional.empty();
  }

  private static boolean answers(Message reply, Message question) {
    return question.seq() < reply.seq()
        && !question.userId().equals(reply.userId())
        && QUESTION.matcher(question.content()).find();
  }

  private boolean matchesSecondaryText(Message message) {
    return SecondaryTexts.of(message).stream().anyMatch(text -> !highlight(text).isEmpty());
  }

  /** Returns the matches in a text, in ascending order and without overlaps. */
  List<Span> highlight(String text) {
    List<Span> spans = highlights.findIn(text);
    List<Phrase> phrases = new ArrayList<>(quoted());
    phrases.addAll(QueryTerms.numbersOf(query.query().phrases()));
    if (!phrases.isEmpty()) {
      SearchableText searchable = new SearchableText(text);
      phrases.forEach(phrase -> spans.addAll(phrase.findIn(searchable)));
    }
    return Highlights.merge(spans);
  }

  private List<Phrase> quoted() {
    return query.query().phrases().stream()
        .filter(each -> each.mode() == Phrase.Mode.QUOTED)
        .toList();
  }
}
