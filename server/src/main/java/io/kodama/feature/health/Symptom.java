package io.kodama.feature.health;

import io.kodama.platform.runtime.RemoteText;

/**
 * The result of a failed health check.
 *
 * @param detail figures and names that need no translation, without secrets or user data; may be
 *     empty
 * @param cause an error message in English, which may quote anything; may be empty
 */
public record Symptom(HealthProblem problem, String detail, String cause) {

  private static final int MAX_CAUSE_CODE_POINTS = 500;

  /** Makes the cause one short line that is safe in a terminal and in a Markdown code span. */
  public Symptom {
    cause = RemoteText.sanitize(cause.replace('`', ' '), MAX_CAUSE_CODE_POINTS);
  }

  public Symptom(HealthProblem problem, String detail) {
    this(problem, detail, "");
  }
}
