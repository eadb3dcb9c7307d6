package io.kodama;

import java.util.Random;
import java.util.function.Consumer;

/** Runs property tests with fixed seeds, so that every run is reproducible. */
public final class SeededProperty {

  private static final int SEED_COUNT = 500;

  private SeededProperty() {}

  /** Checks a property with many seeds. A failure names its seed. */
  public static void check(Consumer<Random> property) {
    for (long seed = 0; seed < SEED_COUNT; seed++) {
      try {
        property.accept(new Random(seed));
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("with seed " + seed + ": " + e.getMessage(), e);
      }
    }
  }
}
