package io.kodama.verify.fault;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The aggregated results of all faults of one type.
 *
 * @param injected the number of faults injected
 * @param timedOut the number of times that messages did not flow again in time
 * @param worstIsolated the worst recovery time of faults that overlapped no other
 * @param worstOverlapping the worst recovery time of faults that overlapped another
 * @param worstRestartTime the longest time until a killed node responded again
 * @param problems the reasons why faults could not be injected
 */
public record FaultSummary(
    FaultKind kind,
    long injected,
    long timedOut,
    Optional<Duration> worstIsolated,
    Optional<Duration> worstOverlapping,
    Optional<Duration> worstRestartTime,
    List<String> problems) {

  private static final Duration GOAL = Duration.ofSeconds(10);
  private static final Duration GATEWAY_GOAL = Duration.ofSeconds(3);

  /**
   * @param results the results of this fault type
   * @param all the results of the whole run
   */
  public static FaultSummary of(FaultKind kind, List<FaultResult> results, List<FaultResult> all) {
    Map<Boolean, List<FaultResult>> overlapped =
        results.stream()
            .collect(Collectors.partitioningBy(one -> all.stream().anyMatch(one::overlaps)));
    return new FaultSummary(
        kind,
        results.stream().filter(FaultResult::wasInjected).count(),
        results.stream()
            .filter(outcome -> outcome.wasInjected() && outcome.recovery().isEmpty())
            .count(),
        worst(overlapped.getOrDefault(false, List.of()), FaultResult::recovery),
        worst(overlapped.getOrDefault(true, List.of()), FaultResult::recovery),
        worst(results, FaultResult::restartTime),
        results.stream()
            .map(FaultResult::problem)
            .filter(problem -> !problem.isEmpty())
            .distinct()
            .toList());
  }

  private static Optional<Duration> worst(
      List<FaultResult> results, Function<FaultResult, Optional<Duration>> time) {
    return results.stream()
        .flatMap(outcome -> time.apply(outcome).stream())
        .max(Duration::compareTo);
  }

  private Duration goal() {
    return kind == FaultKind.KILL_GATEWAY ? GATEWAY_GOAL : GOAL;
  }

  /** Formats the results as a Markdown table row. */
  public String row() {
    String assessment =
        injected == 0
            ? "not injected"
            : timedOut > 0
                ? "**no recovery within 90 s, %d times**".formatted(timedOut)
                : worstIsolated.or(() -> worstOverlapping).map(this::compareToGoal).orElse("");
    return "| `%s` | %s | %d | %s | %s | %s | %s |"
        .formatted(
            kind.flag(),
            kind.description()
                + problems.stream().map(p -> " (" + p + ")").collect(Collectors.joining()),
            injected,
            seconds(worstIsolated),
            seconds(worstOverlapping),
            seconds(worstRestartTime),
            assessment);
  }

  private String compareToGoal(Duration time) {
    return time.compareTo(goal()) <= 0
        ? "≤ %d s: met".formatted(goal().toSeconds())
        : "≤ %d s: **missed**".formatted(goal().toSeconds());
  }

  private static String seconds(Optional<Duration> time) {
    return time.map(t -> "%.1f s".formatted(t.toMillis() / 1e3)).orElse("–");
  }
}
