package io.kodama.feature.search.index;

import io.kodama.feature.search.index.Phrase.Mode;
import io.kodama.feature.search.index.SearchQuery.Filter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Interprets a query as pasted text, so that {@code tar -xzf seeds.tgz} finds the message that
 * contains it. Filters before and after the text still apply. Because the text itself may start or
 * end with something that looks like a filter, a query has up to nine such interpretations.
 */
final class VerbatimQueries {

  /**
   * A word, a quoted phrase or a filter, with its offsets in the query.
   *
   * @param isAmbiguous whether its parsed form can reject a message that contains its text
   */
  record Part(int from, int to, @Nullable Filter filter, boolean isAmbiguous) {}

  private VerbatimQueries() {}

  /** Returns the interpretations that can match a message which the parsed query does not match. */
  static List<SearchQuery> of(String query, List<Part> parts) {
    List<SearchQuery> interpretations = new ArrayList<>();
    for (int first : filterCounts(parts)) {
      for (int trailing : filterCounts(parts.reversed())) {
        int end = parts.size() - trailing;
        if (first >= end || parts.subList(first, end).stream().noneMatch(Part::isAmbiguous)) {
          continue;
        }
        String text = query.substring(parts.get(first).from(), parts.get(end - 1).to());
        List<Filter> filters =
            Stream.concat(parts.stream().limit(first), parts.stream().skip(end))
                .map(part -> Objects.requireNonNull(part.filter()))
                .distinct()
                .toList();
        if (!TextSegmenter.split(text).isEmpty()) {
          interpretations.add(
              new SearchQuery(
                  List.of(new Phrase(text, Mode.VERBATIM)), List.of(), filters, List.of()));
        }
      }
    }
    return interpretations;
  }

  /**
   * Returns the possible numbers of leading filters outside the text: none, all but one, or all.
   */
  private static int[] filterCounts(List<Part> parts) {
    int all = (int) parts.stream().takeWhile(part -> part.filter() != null).count();
    return IntStream.of(0, Math.max(0, all - 1), all).distinct().toArray();
  }
}
