package io.kodama.feature.search;

import io.kodama.feature.search.SearchFilterResolver.Interpretation;
import io.kodama.feature.search.index.Highlights;
import io.kodama.feature.search.index.Phrase;
import io.kodama.feature.search.index.Phrase.SearchableText;
import io.kodama.feature.search.index.SearchQuery;
import io.kodama.feature.search.index.SecondaryTexts;
import io.kodama.model.FoldedText.Span;
import io.kodama.model.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Matches a query against the current state of one message. Not thread-safe. */
final class ExactMatcher {

  private final Message message;
  private final SearchableText content;
  private final List<SearchableText> secondary;

  ExactMatcher(Message message) {
    this.message = message;
    this.content = new SearchableText(message.content());
    this.secondary = SecondaryTexts.of(message).stream().map(SearchableText::new).toList();
  }

  /** Returns the matches of the first interpretation that the message satisfies, if any does. */
  Optional<List<Span>> match(List<Interpretation> interpretations) {
    return interpretations.stream()
        .filter(this::isAllowedBy)
        .flatMap(interpretation -> match(interpretation.query()).stream())
        .findFirst();
  }

  /** Returns whether the message passes the filters and the exclusions. */
  boolean isAllowedBy(Interpretation interpretation) {
    return !message.isDeleted()
        && interpretation.selection().matchesFilters(message)
        && !isExcludedBy(interpretation);
  }

  boolean isExcludedBy(Interpretation interpretation) {
    return interpretation.query().without().stream().anyMatch(this::containsAsTyped);
  }

  private boolean containsAsTyped(Phrase phrase) {
    return !phrase.findAsTyped(content).isEmpty()
        || secondary.stream().anyMatch(text -> !phrase.findAsTyped(text).isEmpty());
  }

  private Optional<List<Span>> match(SearchQuery query) {
    List<Span> spans = new ArrayList<>();
    for (Phrase phrase : query.phrases()) {
      Optional<List<Span>> occurrences = find(phrase);
      if (occurrences.isEmpty()) {
        return Optional.empty();
      }
      spans.addAll(occurrences.get());
    }
    return Optional.of(Highlights.merge(spans));
  }

  /** Returns the matches in the content, or empty if no text of the message contains the phrase. */
  Optional<List<Span>> find(Phrase phrase) {
    List<Span> spans = phrase.findIn(content);
    return spans.isEmpty() && secondary.stream().allMatch(text -> phrase.findIn(text).isEmpty())
        ? Optional.empty()
        : Optional.of(spans);
  }
}
