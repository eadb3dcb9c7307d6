package io.kodama.feature.search.index;

import io.kodama.feature.search.index.TextSegmenter.Segment;
import io.kodama.model.FoldedText;
import io.kodama.model.FoldedText.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * The folded texts that resemble a query.
 *
 * @param words each matches a whole word or the end of an identifier. Two words that are separated
 *     by a space match where they are adjacent.
 * @param fragments each matches anywhere
 */
public record Highlights(Set<String> words, Set<String> fragments) {

  /** Returns the matches in a text, in any order. */
  public List<Span> findIn(String text) {
    List<Span> spans = findAsWritten(text);
    JoinedText joined = JoinedText.of(text);
    if (joined != null) {
      findAsWritten(joined.text()).forEach(span -> spans.add(joined.toOriginal(span)));
    }
    return spans;
  }

  private List<Span> findAsWritten(String text) {
    FoldedText folded = FoldedText.of(text);
    List<Span> spans = new ArrayList<>();
    Segment previous = null;
    for (Segment segment : TextSegmenter.split(folded, new WordParts(text))) {
      String word = segment.text();
      int end = segment.start() + word.length();
      if (words.contains(word)
          || segment.parts().stream().anyMatch(part -> words.contains(word.substring(part)))) {
        spans.add(folded.originalRange(segment.start(), end));
      }
      if (previous != null && words.contains(previous.text() + " " + word)) {
        spans.add(folded.originalRange(previous.start(), end));
      }
      for (String fragment : fragments) {
        for (int at = word.indexOf(fragment); at >= 0; at = word.indexOf(fragment, at + 1)) {
          int from = segment.start() + at;
          spans.add(folded.originalRange(from, from + fragment.length()));
        }
      }
      previous = segment;
    }
    return spans;
  }

  /** Sorts spans and merges overlapping ones. */
  public static List<Span> merge(List<Span> spans) {
    List<Span> merged = new ArrayList<>();
    for (Span span : spans.stream().sorted(Comparator.comparingInt(Span::from)).toList()) {
      if (!merged.isEmpty() && span.from() < merged.getLast().to()) {
        Span last = merged.removeLast();
        merged.add(new Span(last.from(), Math.max(last.to(), span.to())));
      } else {
        merged.add(span);
      }
    }
    return List.copyOf(merged);
  }
}
