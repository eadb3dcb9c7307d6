package io.kodama.feature.scheduled;

import io.kodama.core.rest.ApiException;
import io.kodama.feature.scheduled.ScheduledMessage.State;
import io.kodama.feature.scheduled.repeat.DaysOff;
import io.kodama.feature.scheduled.repeat.RepeatFields;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Computes the first occurrences of a rule that a request contains. */
record SeriesPlanner(Supplier<DaysOff> daysOff, InstantSource clock) {

  private static final int PREVIEWED = 3;

  /**
   * @param repeat the rule with its defaults
   * @param next the times of the next occurrences; never empty
   */
  record Plan(RepeatFields repeat, List<Instant> next) {}

  /** Throws 422 for an invalid rule. */
  Plan plan(RepeatFields requested) {
    Instant now = clock.instant();
    RepeatFields repeat = requested.complete(now);
    List<Instant> next = repeat.toRule().timesAfter(now, daysOff.get()).limit(PREVIEWED).toList();
    if (next.isEmpty()) {
      throw ApiException.invalid("repeat has no occurrence, because all its dates are days off");
    }
    return new Plan(repeat, next);
  }

  /**
   * Returns the plan of a series whose rule changes or that resumes after a failure. Returns null
   * if the edit keeps the pending occurrence.
   */
  @Nullable Plan replan(ScheduledMessage message, @Nullable RepeatFields requested) {
    RepeatFields stored = message.repeat();
    RepeatFields wanted = requested == null ? stored : requested;
    if (wanted == null) {
      return null;
    }
    Plan plan = plan(wanted);
    if (stored == null) {
      throw ApiException.invalid("repeat can be changed only in a repeating message");
    }
    return message.state() == State.WAITING && plan.repeat().equals(stored) ? null : plan;
  }
}
