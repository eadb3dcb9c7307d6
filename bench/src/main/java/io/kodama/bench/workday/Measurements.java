package io.kodama.bench.workday;

import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** The latencies and counts of one phase of a run. Latencies are in microseconds. */
public final class Measurements {

  private final Map<Action, Histogram> actions = new EnumMap<>(Action.class);
  private final Map<Action, Long> failedActions = new EnumMap<>(Action.class);
  private final Map<Action, Long> requestsByAction = new EnumMap<>(Action.class);
  private final Map<Route, Histogram> requests = new EnumMap<>(Route.class);
  private final Map<FrameType, long[]> framesIn = new EnumMap<>(FrameType.class);
  private final Map<String, Long> errors = new TreeMap<>();
  private final Histogram deliveries = histogram();
  private long framesOut;

  private static Histogram histogram() {
    return new Histogram(3);
  }

  private static void record(Histogram histogram, long sinceNanos) {
    histogram.recordValue(Math.max(0, System.nanoTime() - sinceNanos) / 1000);
  }

  void recordAction(Action action, long dueNanos, boolean failed) {
    record(latencies(action), dueNanos);
    if (failed) {
      failedActions.merge(action, 1L, Long::sum);
    }
  }

  void recordRequest(Action action, Route route, long sentNanos) {
    requestsByAction.merge(action, 1L, Long::sum);
    record(latencies(route), sentNanos);
  }

  void recordDelivery(long dueNanos) {
    record(deliveries, dueNanos);
  }

  void recordError(String description) {
    errors.merge(description, 1L, Long::sum);
  }

  void countFrameIn(FrameType type) {
    counter(type)[0]++;
  }

  void countFrameOut() {
    framesOut++;
  }

  private long[] counter(FrameType type) {
    return framesIn.computeIfAbsent(type, any -> new long[1]);
  }

  /** Returns the times from the scheduled start of an action to its last response. */
  public Histogram latencies(Action action) {
    return actions.computeIfAbsent(action, any -> histogram());
  }

  /** Returns the times from sending a request to its response. */
  public Histogram latencies(Route route) {
    return requests.computeIfAbsent(route, any -> histogram());
  }

  /** Returns the times from the scheduled time of a post to its arrival at each other member. */
  public Histogram deliveries() {
    return deliveries;
  }

  /** Returns the number of actions that users chose. */
  public long actionCount() {
    return Stream.of(Action.values())
        .filter(Action::isWeighted)
        .mapToLong(action -> latencies(action).getTotalCount())
        .sum();
  }

  public long errorCount() {
    return errors.values().stream().mapToLong(Long::longValue).sum();
  }

  public long requests(Action action) {
    return requestsByAction.getOrDefault(action, 0L);
  }

  public long failures(Action action) {
    return failedActions.getOrDefault(action, 0L);
  }

  /** Returns the number of errors by description. */
  public Map<String, Long> errors() {
    return errors;
  }

  /** Returns the number of frames that the clients received. Each frame of a batch counts. */
  public long framesIn(FrameType type) {
    return counter(type)[0];
  }

  /** Returns the number of frames that the clients sent. */
  public long framesOut() {
    return framesOut;
  }
}
