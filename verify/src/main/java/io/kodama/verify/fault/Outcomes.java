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
 * @param done the number of faults injected
 * @param stuck the number of times that messages did not flow again in time
 * @param alone the worst recovery time of faults that overlapped no other
 * @param among the worst recovery time of faults that overlapped another
 * @param itself the longest time until a killed node responded again
 * @param problems the reasons why faults could not be injected
 */
public record Outcomes(
    FaultKind kind,
    long done,
    long stuck,
    Optional<Duration> alone,
    Optional<Duration> among,
    Optional<Duration> itself,
    List<String> problems) {

  private static final Duration GOAL = Duration.ofSeconds(10);
  private static final Duration GATEWAY_GOAL = Duration.ofSeconds(3);

  /**
   * @param some the results of this fault type
   * @param all the results of the whole run
   */
  public static Outcomes of(FaultKind kind, List<Outcome> some, List<Outcome> all) {
    Map<Boolean, List<Outcome>> overlapped =
        some.stream()
            .collect(Collectors.partitioningBy(one -> all.stream().anyMatch(one::overlaps)));
    return new Outcomes(
        kind,
        some.stream().filter(Outcome::done).count(),
        some.stream().filter(outcome -> outcome.done() && outcome.recovery().isEmpty()).count(),
        worst(overlapped.getOrDefault(false, List.of()), Outcome::recovery),
        worst(overlapped.getOrDefault(true, List.of()), Outcome::recovery),
        worst(some, Outcome::itself),
        some.stream()
            .map(Outcome::problem)
            .filter(problem -> !problem.isEmpty())
            .distinct()
            .toList());
  }

  private static Optional<Duration> worst(
      List<Outcome> some, Function<Outcome, Optional<Duration>> time) {
    return some.stream().flatMap(outcome -> time.apply(outcome).stream()).max(Duration::compareTo);
  }

  private Duration goal() {
    return kind == FaultKind.KILL_GATEWAY ? GATEWAY_GOAL : GOAL;
  }

  /** Formats the results as a Markdown table row. */
  public String row() {
    String judged =
        done == 0
            ? "not done"
            : stuck > 0
                ? "**%d times not within 90 s**".formatted(stuck)
                : alone.or(() -> among).map(this::judge).orElse("");
    return "| `%s` | %s | %d | %s | %s | %s | %s |"
        .formatted(
            kind.flag(),
            kind.words() + problems.stream().map(p -> " (" + p + ")").collect(Collectors.joining()),
            done,
            seconds(alone),
            seconds(among),
            seconds(itself),
            judged);
  }

  private String judge(Duration time) {
    return time.compareTo(goal()) <= 0
        ? "≤ %d s: met".formatted(goal().toSeconds())
        : "≤ %d s: **missed**".formatted(goal().toSeconds());
  }

  private static String seconds(Optional<Duration> time) {
    return time.map(t -> "%.1f s".formatted(t.toMillis() / 1e3)).orElse("–");
  }
}
