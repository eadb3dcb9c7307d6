package io.kodama.feature.health;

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
    boolean japanese = HealthTexts.isJapanese(language);
    String cause = finding.symptom().cause();
    String facts =
        Stream.of(
                (japanese ? "%s で %s に検出されました。" : "Detected on %s at %s.")
                    .formatted(finding.node(), HealthTexts.time(finding.since())),
                texts.detail(finding.symptom()),
                cause.isEmpty() ? "" : "`" + cause + "`")
            .filter(line -> !line.isEmpty())
            .collect(Collectors.joining("\n"));
    return new HealthNotice(
        (japanese ? "要対応: " : "Problem: ") + texts.summary(),
        facts + "\n\n" + texts.remedy(),
        finding.problem() == HealthProblem.DISK_FULL);
  }

  static HealthNotice ended(HealthProblem problem, Instant time, String language) {
    boolean japanese = HealthTexts.isJapanese(language);
    return new HealthNotice(
        (japanese ? "解消済み: " : "Resolved: ") + HealthTexts.of(problem, language).summary(),
        (japanese ? "この問題は %s に解消しました。" : "This problem ended at %s.")
            .formatted(HealthTexts.time(time)),
        false);
  }
}
