package io.kodama.bench.load;

import java.util.OptionalInt;

/** Brackets the highest load that a server holds, and then bisects it to within 7%. */
public final class Bisection {

  private static final double STEP = 1.3;
  private static final double RESOLUTION = 1.07;

  private Bisection() {}

  /**
   * Returns the load of the next trial, or empty if the search has ended. Call after the first
   * trial.
   *
   * @param held the highest load that was held, or 0
   * @param failed the lowest load that failed, or 0
   */
  public static OptionalInt next(int held, int failed, int max) {
    if (failed == 0) {
      return held >= max
          ? OptionalInt.empty()
          : OptionalInt.of((int) Math.min(max, Math.ceil(held * STEP)));
    }
    int next =
        held == 0
            ? Math.min(failed - 1, (int) Math.ceil(failed / STEP))
            : (int) Math.sqrt((double) held * failed);
    return failed <= held * RESOLUTION || next == held ? OptionalInt.empty() : OptionalInt.of(next);
  }
}
