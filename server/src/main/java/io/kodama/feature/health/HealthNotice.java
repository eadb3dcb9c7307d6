package io.kodama.feature.health;

import io.kodama.model.i18n.TextKey;
import java.time.Instant;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The content of a notification.
 *
 * @param body Markdown that is also readable as plain text
 * @param isDiskFull whether it reports the beginning of a full disk
 */
record HealthNotice(String subject, String body, boolean isDiskFull) {

  static HealthNotice began(Finding finding, String language) {
    HealthTexts texts = HealthTexts.of(finding.problem(), language);
    String cause = finding.symptom().cause();
    String facts =
        Stream.of(
                texts
                    .language()
                    .text(
                        TextKey.HEALTH_BEGAN_BODY,
                        finding.node(),
                        HealthTexts.time(finding.since())),
                texts.detail(finding.symptom()),
                cause.isEmpty() ? "" : "`" + cause + "`")
            .filter(line -> !line.isEmpty())
            .collect(Collectors.joining("\n"));
    return new HealthNotice(
        texts.language().text(TextKey.HEALTH_BEGAN_SUBJECT, texts.summary()),
        facts + "\n\n" + texts.remedy(),
        finding.problem() == HealthProblem.DISK_FULL);
  }

  static HealthNotice ended(HealthProblem problem, Instant time, String language) {
    HealthTexts texts = HealthTexts.of(problem, language);
    return new HealthNotice(
        texts.language().text(TextKey.HEALTH_ENDED_SUBJECT, texts.summary()),
        texts.language().text(TextKey.HEALTH_ENDED_BODY, HealthTexts.time(time)),
        false);
  }
}
