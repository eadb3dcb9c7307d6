package io.kodama.feature.health;

import java.time.Duration;
import java.util.Locale;

/** The problems that health checks detect. {@link HealthTexts} has the remedy for each. */
public enum HealthProblem {
  DISK_LOW(HealthCheck.DISK, 1),
  DISK_FULL(HealthCheck.DISK, 0),
  BACKUP_FAILED(HealthCheck.BACKUP, 1),
  BACKUP_OVERDUE(HealthCheck.BACKUP, 5),
  CERTIFICATE_EXPIRING(HealthCheck.CERTIFICATE, 1),
  CERTIFICATE_EXPIRED(HealthCheck.CERTIFICATE, 1),
  SETTING_INVALID(HealthCheck.CONFIG, 1),
  REQUIREMENT_UNMET(HealthCheck.REQUIREMENTS, 1),
  API_KEY_EXPIRING(HealthCheck.API_KEYS, 1),
  RABBITMQ_SHARED(HealthCheck.OWNERSHIP, 0),
  REDIS_SHARED(HealthCheck.OWNERSHIP, 1),
  MESSAGES_LOST(HealthCheck.MESSAGE_LOSS, 0),
  QUEUE_POLICY_HARMFUL(HealthCheck.QUEUE_POLICY, 0),
  QUEUE_POLICY_UNKNOWN(HealthCheck.QUEUE_POLICY, 15),
  CLOCK_SKEW(HealthCheck.CLOCK, 5),
  JOB_STUCK(HealthCheck.JOBS, 1),
  JOB_ITEM_SKIPPED(HealthCheck.SKIPPED_ITEMS, 0),
  EMAIL_FAILING(HealthCheck.EMAIL, 5),
  MAILBOX_FAILING(HealthCheck.MAILBOX, 5),
  DIRECTORY_SYNC_FAILED(HealthCheck.DIRECTORY, 20),
  DIRECTORY_SYNC_STOPPED(HealthCheck.DIRECTORY, 1),
  LOGOUT_REJECTED(HealthCheck.SSO_LOGOUT, 1),
  SEARCH_UNAVAILABLE(HealthCheck.SEARCH, 1),
  SEARCH_INDEX_FULL(HealthCheck.SEARCH, 1),
  SCANNER_UNAVAILABLE(HealthCheck.SCANNER, 2),
  MODEL_FAILING(HealthCheck.MODEL, 10),
  BACKEND_WEBHOOK_DELAYED(HealthCheck.BACKEND_WEBHOOK, 15);

  private final HealthCheck check;
  private final Duration notificationDelay;

  HealthProblem(HealthCheck check, int delayMinutes) {
    this.check = check;
    this.notificationDelay = Duration.ofMinutes(delayMinutes);
  }

  public HealthCheck check() {
    return check;
  }

  /** Returns how long the problem must last before administrators are notified. */
  Duration notificationDelay() {
    return notificationDelay;
  }

  /** Returns whether the problem keeps users from chatting, or loses their messages. */
  public boolean isCritical() {
    return this == DISK_FULL
        || this == CERTIFICATE_EXPIRED
        || this == RABBITMQ_SHARED
        || this == MESSAGES_LOST
        || this == QUEUE_POLICY_HARMFUL;
  }

  public String severity() {
    return isCritical() ? "critical" : "warning";
  }

  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns whether this problem is about the same check as another, and at least as severe. */
  boolean covers(HealthProblem other) {
    return check == other.check && (isCritical() || !other.isCritical());
  }
}
