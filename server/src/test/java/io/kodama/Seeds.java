package io.kodama;

import java.util.Random;
import java.util.function.Consumer;

/** Runs property tests with fixed seeds, so that every run is reproducible. */
public final class Seeds {

  private static final int COUNT = 500;

  private Seeds() {}

  /** Checks a property with many seeds. A failure names its seed. */
  public static void each(Consumer<Random> property) {
    for (long seed = 0; seed < COUNT; seed++) {
      try {
        property.accept(new Random(seed));
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("with seed " + seed + ": " + e.getMessage(), e);
      }
    }
  }
}
