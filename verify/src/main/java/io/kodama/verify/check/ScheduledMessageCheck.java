package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that an acknowledged scheduled message appears exactly once, not early, and with its last
 * confirmed text, and that a cancelled or rejected one never appears.
 */
final class ScheduledMessageCheck implements GuaranteeCheck {

  /**
   * The result of a request. A rejected retry is unknown, because an earlier attempt may have
   * succeeded.
   */
  private enum Outcome {
    APPLIED,
    NOT_APPLIED,
    UNKNOWN
  }

  /** What the log contains about one message. */
  private static final class Trace {
    final List<Long> lines = new ArrayList<>();
    final List<Event.ScheduledSeen> appearances = new ArrayList<>();
    long due;
    Outcome created = Outcome.NOT_APPLIED;
    Outcome edited = Outcome.NOT_APPLIED;
    boolean cancelled;
  }

  private final Map<Long, Trace> traces = new TreeMap<>();

  @Override
  public void accept(Event event, long line) {
    switch (event) {
      case Event.Schedule schedule -> {
        Trace trace = trace(schedule.n(), line);
        trace.due = schedule.due();
        trace.created = Outcome.UNKNOWN;
      }
      case Event.ScheduleResult result -> record(trace(result.n(), line), result);
      case Event.ScheduledSeen seen -> trace(seen.n(), line).appearances.add(seen);
      default -> {}
    }
  }

  private Trace trace(long n, long line) {
    Trace trace = traces.computeIfAbsent(n, _ -> new Trace());
    trace.lines.add(line);
    return trace;
  }

  private static void record(Trace trace, Event.ScheduleResult result) {
    Outcome rejected = result.tries() == 1 ? Outcome.NOT_APPLIED : Outcome.UNKNOWN;
    Outcome outcome = result.status() / 100 == 2 ? Outcome.APPLIED : rejected;
    switch (result.method()) {
      case "POST" -> trace.created = outcome;
      case "PATCH" -> trace.edited = outcome;
      case "DELETE" -> trace.cancelled = outcome == Outcome.APPLIED;
      default -> throw new IllegalArgumentException("Unknown method: " + result.method());
    }
  }

  @Override
  public Verdict verdict() {
    ViolationCollector findings = new ViolationCollector("Scheduled messages");
    traces.forEach(
        (n, trace) -> {
          if (trace.created == Outcome.APPLIED) {
            findings.countCase();
          }
          String violation = findViolation(trace);
          if (violation != null) {
            findings.addViolation(
                "scheduled message %d %s".formatted(n, violation), trace.lines, List.of());
          }
        });
    return findings.verdict(
        "%,d edited, %,d cancelled"
            .formatted(
                traces.values().stream().filter(trace -> trace.edited == Outcome.APPLIED).count(),
                traces.values().stream().filter(trace -> trace.cancelled).count()));
  }

  private static @Nullable String findViolation(Trace trace) {
    if (trace.appearances.isEmpty()) {
      return trace.created == Outcome.APPLIED && !trace.cancelled ? "never appeared" : null;
    }
    Event.ScheduledSeen first = trace.appearances.getFirst();
    if (trace.appearances.size() > 1) {
      return "appeared more than once";
    }
    if (trace.cancelled) {
      return "appeared although it was cancelled";
    }
    if (trace.created == Outcome.NOT_APPLIED) {
      return "appeared although it was not accepted";
    }
    if (first.at() < trace.due) {
      return "appeared early";
    }
    return trace.edited == (first.edited() ? Outcome.NOT_APPLIED : Outcome.APPLIED)
        ? "appeared with the wrong text"
        : null;
  }
}
