package io.kodama.bench.scale;

import io.kodama.bench.load.Bisection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The trials of one number of gateways, which bracket and then bisect the users that they hold. */
record CapacitySearch(List<Trial> trials) {

  /** Returns the most users that were held, or 0. */
  int held() {
    return trials.stream().filter(Trial::held).mapToInt(Trial::users).max().orElse(0);
  }

  /** Returns the failed trial with the fewest users. */
  Optional<Trial> failed() {
    return trials.stream()
        .filter(trial -> !trial.held())
        .min(Comparator.comparingInt(Trial::users));
  }

  /** Returns whether {@link #held} is the quota's limit, and not only a lower bound. */
  boolean isConclusive() {
    return held() > 0 && failed().filter(Trial::limitedByQuota).isPresent();
  }

  /** Returns the users of the next trial, or empty if the search has ended. */
  OptionalInt next(int first, int max) {
    if (trials.isEmpty()) {
      return OptionalInt.of(first);
    }
    return Bisection.next(held(), failed().map(Trial::users).orElse(0), max);
  }
}
