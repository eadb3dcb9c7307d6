package io.kodama.feature.health;

import java.util.Locale;

/** The subjects of the health checks. */
public enum HealthCheck {
  DISK,
  BACKUP,
  CERTIFICATE,
  CONFIG,
  REQUIREMENTS,
  API_KEYS,
  OWNERSHIP,
  MESSAGE_LOSS,
  QUEUE_POLICY,
  CLOCK,
  JOBS,
  SKIPPED_ITEMS,
  EMAIL,
  MAILBOX,
  DIRECTORY,
  SSO_LOGOUT,
  SEARCH,
  SCANNER,
  MODEL,
  BACKEND_WEBHOOK;

  /** Returns the name in the API, in metrics and in the output of commands. */
  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }
}
