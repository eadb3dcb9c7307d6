package io.kodama.feature.scheduled;

import io.kodama.feature.scheduled.repeat.DaysOff;
import io.kodama.feature.scheduled.repeat.RepeatRule;
import io.kodama.feature.scheduled.repeat.RepeatRule.Occurrence;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How far a series has come.
 *
 * @param after the time of the last occurrence, or of the last change of the rule
 * @param lastDate the rule's date of the last occurrence; null if there was none since that change
 */
record SeriesPosition(RepeatRule rule, Instant after, @Nullable LocalDate lastDate) {

  /** Returns the latest occurrence from the pending one until now. Earlier ones are not sent. */
  Optional<Occurrence> latestDue(Instant pending, Instant now, DaysOff daysOff) {
    return remaining(pending, daysOff)
        .takeWhile(occurrence -> !occurrence.at().isAfter(now))
        .filter(occurrence -> !occurrence.at().isBefore(pending))
        .reduce((_, later) -> later);
  }

  SeriesPosition after(Occurrence sent) {
    return new SeriesPosition(rule, sent.at(), sent.date());
  }

  /**
   * Returns the time of the next occurrence. It is in the past if a new day off has moved a later
   * day's occurrence there, so that it is sent late instead of never.
   */
  Optional<Instant> next(Instant now, DaysOff daysOff) {
    return remaining(now, daysOff)
        .filter(each -> each.at().isAfter(now) || each.date().isAfter(rule.dateOf(now)))
        .map(Occurrence::at)
        .filter(after::isBefore)
        .findFirst();
  }

  private Stream<Occurrence> remaining(Instant from, DaysOff daysOff) {
    return rule.occurrences(rule.dateOf(from).minusDays(1), daysOff)
        .filter(occurrence -> lastDate == null || occurrence.date().isAfter(lastDate));
  }
}
