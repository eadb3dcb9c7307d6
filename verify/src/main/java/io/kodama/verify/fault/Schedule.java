package io.kodama.verify.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * A schedule of faults, determined by the seed, the run length and the fault types. Types are drawn
 * from a deck that is reshuffled when it is exhausted, so that every type occurs. The gaps between
 * faults are random and shorter than many faults last, so faults overlap.
 */
public record Schedule(List<Planned> faults) {

  private static final double SHORTEST_MEAN_GAP = 5;
  private static final double LONGEST_MEAN_GAP = 15;

  /** The seconds before the first fault, so that traffic is already flowing. */
  private static final double WARM_UP = 8;

  /** The last fault starts at least this many seconds before the end of the run. */
  private static final double REST = 30;

  /**
   * A scheduled fault.
   *
   * @param at the start time, relative to the start of the run
   */
  public record Planned(Duration at, FaultKind kind, Fault fault) {}

  public Schedule {
    faults = List.copyOf(faults);
  }

  /**
   * Returns a schedule with each type once, in an order determined by the seed and without start
   * times.
   */
  public static Schedule round(long seed, List<FaultKind> kinds) {
    SplittableRandom random = new SplittableRandom(seed);
    List<FaultKind> deck = new ArrayList<>(kinds);
    Collections.shuffle(deck, new Random(random.nextLong()));
    return new Schedule(
        deck.stream().map(kind -> new Planned(Duration.ZERO, kind, kind.draw(random))).toList());
  }

  public static Schedule draw(long seed, int seconds, List<FaultKind> kinds) {
    SplittableRandom random = new SplittableRandom(seed);
    List<Planned> faults = new ArrayList<>();
    List<FaultKind> deck = new ArrayList<>();
    double last = Math.max(WARM_UP, seconds - Math.min(REST, seconds / 3.0));
    double mean = Math.clamp((last - WARM_UP) / kinds.size(), SHORTEST_MEAN_GAP, LONGEST_MEAN_GAP);
    double at = WARM_UP;
    while (at <= last && !kinds.isEmpty()) {
      if (deck.isEmpty()) {
        deck.addAll(kinds);
        Collections.shuffle(deck, new Random(random.nextLong()));
      }
      FaultKind kind = deck.removeLast();
      faults.add(new Planned(Duration.ofMillis((long) (at * 1000)), kind, kind.draw(random)));
      // Between 0.5 and 1.5 times the mean, so that a gap is never zero or very long.
      at += mean * (0.5 + random.nextDouble());
    }
    return new Schedule(faults);
  }
}
