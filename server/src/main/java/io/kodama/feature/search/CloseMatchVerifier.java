package io.kodama.feature.search;

import io.kodama.feature.search.FileTextSource.PassageKey;
import io.kodama.feature.search.FileTextSource.PassageText;
import io.kodama.feature.search.SearchFilterResolver.Interpretation;
import io.kodama.feature.search.index.CloseHits.CloseHit;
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
import org.jspecify.annotations.Nullable;

/**
 * Checks the index's candidates for close matches against the stored messages and files, and finds
 * their highlights.
 *
 * @param query the interpretation whose filters, quotes and exclusions apply
 * @param exact all interpretations. A message that matches one is no close match.
 */
record CloseMatchVerifier(Interpretation query, List<Interpretation> exact, Highlights highlights) {

  /**
   * @param matches the ranges in the message's content, in ascending order
   */
  record CloseMatch(Message message, List<Span> matches, List<FileMatch> files) {}

  record FileMatch(FileId file, Excerpt excerpt, @Nullable Integer page) {}

  /** Returns the passages that {@link #verify} needs. */
  static List<PassageKey> passagesOf(CloseHit hit, Message message) {
    List<Attachment> files = message.allFiles();
    return hit.passages().stream()
        .filter(passage -> passage.file() < files.size())
        .map(passage -> new PassageKey(files.get(passage.file()).fileId(), passage.number()))
        .toList();
  }

  Optional<CloseMatch> verify(CloseHit hit, Message message, Map<PassageKey, PassageText> texts) {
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
    boolean hasMatch =
        !spans.isEmpty()
            || !files.isEmpty()
            || SecondaryTexts.of(message).stream().anyMatch(text -> !highlight(text).isEmpty());
    return hasMatch && missing.isEmpty()
        ? Optional.of(new CloseMatch(message, spans, List.copyOf(files.values())))
        : Optional.empty();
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
