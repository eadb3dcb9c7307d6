package io.kodama.bench.workday;

import java.util.Arrays;
import java.util.Locale;
import java.util.OptionalInt;

/** What a user does, with the weights of Mattermost's published load test. */
public enum Action {
  OPEN_ROOM(7.5, 100),
  SCROLL_BACK(2, 100),
  LIST_ROOMS(1, 100),
  POST(1, 100),
  LIST_THREADS(0.6, 100),
  OPEN_THREAD(0.3, 100),
  FOLLOW_PERMALINK(0.3, 100),
  RECONNECT(0.14, 100),
  REACT(0.13, 100),
  SEARCH(0.033, 200),
  FIND_USER(0.032, 100),
  NOTHING(2.4, 0),
  /** Reloading the tab, which is scheduled in addition to the weighted actions. */
  LOAD_PAGE(0, 0),
  /** Opening the announcement, which is scheduled in addition to the weighted actions. */
  READ_ANNOUNCEMENT(0, 0),
  /** Requests that the web app makes by itself and that no user waits for. */
  BACKGROUND(0, 0);

  private static final Action[] ALL = values();
  private static final double TOTAL_WEIGHT = Arrays.stream(ALL).mapToDouble(a -> a.weight).sum();

  private final double weight;
  private final int boundMillis;

  Action(double weight, int boundMillis) {
    this.weight = weight;
    this.boundMillis = boundMillis;
  }

  /** Returns the action for a uniform random number from 0 (inclusive) to 1 (exclusive). */
  static Action pick(double random) {
    double rest = random * TOTAL_WEIGHT;
    for (Action action : ALL) {
      rest -= action.weight;
      if (rest < 0) {
        return action;
      }
    }
    return NOTHING;
  }

  /** Returns this action's share of the weighted actions. */
  double share() {
    return weight / TOTAL_WEIGHT;
  }

  /** Returns whether users choose this action at random. */
  public boolean isWeighted() {
    return weight > 0;
  }

  /** Returns the highest acceptable p95 latency, if the action has one. */
  public OptionalInt boundMillis() {
    return boundMillis == 0 ? OptionalInt.empty() : OptionalInt.of(boundMillis);
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
