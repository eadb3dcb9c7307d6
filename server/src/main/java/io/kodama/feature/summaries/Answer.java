package io.kodama.feature.summaries;

import java.util.List;

/** The cached result of one model call. */
sealed interface Answer {

  /** The valid points; at least one. */
  record Points(List<Point> points) implements Answer {}

  /** The prompt or its answer exceeds the model's context. Cached, so that it is sent only once. */
  record TooLong() implements Answer {}

  /** Estimates the size in characters. */
  default int weight() {
    return switch (this) {
      case Points(var points) -> points.stream().mapToInt(p -> 100 + p.text().length()).sum();
      case TooLong _ -> 16;
    };
  }
}
