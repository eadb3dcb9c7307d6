package io.kodama.feature.health;

import static java.util.stream.Collectors.joining;

import io.kodama.model.i18n.TextKey;
import io.kodama.model.i18n.Translator;
import io.kodama.platform.jobs.SkippedItemStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reports the items that background jobs have skipped recently. The symptom's detail has a line for
 * each job, which ends with the name of the text that explains the effect.
 */
public record SkippedItemsProbe(SkippedItemStore store) implements HealthProbe {

  /** The problem lasts without a gap while an item fails its daily attempt. */
  private static final Duration REPORTED_FOR = Duration.ofDays(2);

  private static final int MAX_NAMED_ITEMS = 5;

  @Override
  public Optional<Symptom> run(Instant now, Optional<Finding> previous) {
    return store.summarize(now.minus(REPORTED_FOR), MAX_NAMED_ITEMS).stream()
        .map(SkippedItemsProbe::describe)
        .reduce((first, second) -> first + "\n" + second)
        .map(detail -> new Symptom(HealthProblem.JOB_ITEM_SKIPPED, detail));
  }

  private static String describe(SkippedItemStore.Summary skipped) {
    long unnamed = skipped.count() - MAX_NAMED_ITEMS;
    return "%s (%s%s): %s"
        .formatted(
            skipped.job(), skipped.newest(), unnamed > 0 ? ", +" + unnamed : "", skipped.effect());
  }

  /** Omits the effects that only another release knows. */
  static String translate(String detail, Translator language) {
    return detail
        .lines()
        .map(
            line -> {
              int name = line.lastIndexOf(' ') + 1;
              return line.substring(0, name)
                  + Stream.of(TextKey.values())
                      .filter(key -> key.name().equals(line.substring(name)))
                      .map(language::text)
                      .collect(joining());
            })
        .collect(joining("\n"));
  }
}
