package io.kodama.feature.summaries;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Splits entries into consecutive parts that together have all their text.
 *
 * @param fits estimates whether the entries fit into one prompt
 */
record Splitter(Predicate<List<Entry>> fits) {

  /** Hosted services limit the values of a schema's {@code enum}. */
  static final int MAX_ENTRIES = 150;

  /**
   * Fills each part in turn, so more entries change only the last part. An entry that neither fits
   * nor can be split is a part of its own, because the estimate is conservative.
   */
  List<List<Entry>> split(List<Entry> entries) {
    List<Entry> pieces = new ArrayList<>();
    entries.forEach(entry -> addPieces(entry, pieces));
    List<List<Entry>> parts = new ArrayList<>();
    int from = 0;
    while (from < pieces.size()) {
      int to = endOfPart(pieces, from);
      parts.add(List.copyOf(pieces.subList(from, to)));
      from = to;
    }
    return parts;
  }

  /** Splits a part that the model has rejected. Returns no parts if it is too short for that. */
  static List<List<Entry>> halves(List<Entry> part) {
    int size = part.size();
    if (size > 1) {
      return List.of(part.subList(0, size / 2), part.subList(size / 2, size));
    }
    Entry only = part.getFirst();
    return only.canSplit() ? halves(only.halves()) : List.of();
  }

  private void addPieces(Entry entry, List<Entry> pieces) {
    if (entry.canSplit() && !fits.test(List.of(entry))) {
      entry.halves().forEach(half -> addPieces(half, pieces));
    } else {
      pieces.add(entry);
    }
  }

  private int endOfPart(List<Entry> pieces, int from) {
    int low = from + 1;
    int high = Math.min(pieces.size(), from + MAX_ENTRIES);
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (fits.test(pieces.subList(from, middle))) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }
}
