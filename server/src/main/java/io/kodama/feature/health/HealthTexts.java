package io.kodama.feature.health;

import io.kodama.model.i18n.TextKey;
import io.kodama.model.i18n.Translator;
import io.kodama.platform.i18n.Languages;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The description of a problem in one language. */
public record HealthTexts(HealthProblem problem, Translator language) {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private record Keys(TextKey summary, @Nullable TextKey detail, TextKey remedy) {}

  public static HealthTexts of(HealthProblem problem, String language) {
    return new HealthTexts(problem, Languages.match(language));
  }

  public static String time(Instant time) {
    return TIME.format(time);
  }

  public String summary() {
    return language.text(keys().summary());
  }

  public String remedy() {
    return language.text(keys().remedy());
  }

  /** Returns the symptom's detail with its label, or an empty string. */
  public String detail(Symptom symptom) {
    if (problem == HealthProblem.JOB_ITEM_SKIPPED) {
      return SkippedItemsProbe.translate(symptom.detail(), language);
    }
    TextKey label = keys().detail();
    return label == null || symptom.detail().isEmpty()
        ? symptom.detail()
        : language.text(label, symptom.detail());
  }

  private Keys keys() {
    return switch (problem) {
      case DISK_LOW ->
          new Keys(
              TextKey.HEALTH_DISK_LOW_SUMMARY,
              TextKey.HEALTH_FREE_SPACE,
              TextKey.HEALTH_DISK_LOW_REMEDY);
      case DISK_FULL ->
          new Keys(
              TextKey.HEALTH_DISK_FULL_SUMMARY,
              TextKey.HEALTH_FREE_SPACE,
              TextKey.HEALTH_DISK_FULL_REMEDY);
      case BACKUP_FAILED ->
          new Keys(
              TextKey.HEALTH_BACKUP_FAILED_SUMMARY,
              TextKey.HEALTH_LATEST_BACKUP,
              TextKey.HEALTH_BACKUP_FAILED_REMEDY);
      case BACKUP_OVERDUE ->
          new Keys(
              TextKey.HEALTH_BACKUP_OVERDUE_SUMMARY,
              TextKey.HEALTH_LATEST_BACKUP,
              TextKey.HEALTH_BACKUP_OVERDUE_REMEDY);
      case CERTIFICATE_EXPIRING ->
          new Keys(
              TextKey.HEALTH_CERTIFICATE_EXPIRING_SUMMARY,
              TextKey.HEALTH_VALID_UNTIL,
              TextKey.HEALTH_CERTIFICATE_REMEDY);
      case CERTIFICATE_EXPIRED ->
          new Keys(
              TextKey.HEALTH_CERTIFICATE_EXPIRED_SUMMARY,
              TextKey.HEALTH_VALID_UNTIL,
              TextKey.HEALTH_CERTIFICATE_REMEDY);
      case SETTING_INVALID ->
          new Keys(
              TextKey.HEALTH_SETTING_INVALID_SUMMARY,
              TextKey.HEALTH_SETTINGS,
              TextKey.HEALTH_SETTING_INVALID_REMEDY);
      case REQUIREMENT_UNMET ->
          new Keys(
              TextKey.HEALTH_REQUIREMENT_UNMET_SUMMARY,
              null,
              TextKey.HEALTH_REQUIREMENT_UNMET_REMEDY);
      case API_KEY_EXPIRING ->
          new Keys(
              TextKey.HEALTH_API_KEY_EXPIRING_SUMMARY,
              TextKey.HEALTH_KEYS,
              TextKey.HEALTH_API_KEY_EXPIRING_REMEDY);
      case RABBITMQ_SHARED ->
          new Keys(
              TextKey.HEALTH_RABBITMQ_SHARED_SUMMARY, null, TextKey.HEALTH_RABBITMQ_SHARED_REMEDY);
      case REDIS_SHARED ->
          new Keys(TextKey.HEALTH_REDIS_SHARED_SUMMARY, null, TextKey.HEALTH_REDIS_SHARED_REMEDY);
      case MESSAGES_LOST ->
          new Keys(
              TextKey.HEALTH_MESSAGES_LOST_SUMMARY,
              TextKey.HEALTH_MESSAGES,
              TextKey.HEALTH_MESSAGES_LOST_REMEDY);
      case QUEUE_POLICY_HARMFUL ->
          new Keys(
              TextKey.HEALTH_QUEUE_POLICY_HARMFUL_SUMMARY,
              null,
              TextKey.HEALTH_QUEUE_POLICY_HARMFUL_REMEDY);
      case QUEUE_POLICY_UNKNOWN ->
          new Keys(
              TextKey.HEALTH_QUEUE_POLICY_UNKNOWN_SUMMARY,
              null,
              TextKey.HEALTH_QUEUE_POLICY_UNKNOWN_REMEDY);
      case CLOCK_SKEW ->
          new Keys(TextKey.HEALTH_CLOCK_SKEW_SUMMARY, null, TextKey.HEALTH_CLOCK_SKEW_REMEDY);
      case JOB_STUCK ->
          new Keys(
              TextKey.HEALTH_JOB_STUCK_SUMMARY,
              TextKey.HEALTH_JOBS,
              TextKey.HEALTH_JOB_STUCK_REMEDY);
      case JOB_ITEM_SKIPPED ->
          new Keys(
              TextKey.HEALTH_JOB_ITEM_SKIPPED_SUMMARY,
              null,
              TextKey.HEALTH_JOB_ITEM_SKIPPED_REMEDY);
      case EMAIL_FAILING ->
          new Keys(TextKey.HEALTH_EMAIL_FAILING_SUMMARY, null, TextKey.HEALTH_EMAIL_FAILING_REMEDY);
      case MAILBOX_FAILING ->
          new Keys(
              TextKey.HEALTH_MAILBOX_FAILING_SUMMARY, null, TextKey.HEALTH_MAILBOX_FAILING_REMEDY);
      case DIRECTORY_SYNC_FAILED ->
          new Keys(
              TextKey.HEALTH_DIRECTORY_SYNC_FAILED_SUMMARY,
              null,
              TextKey.HEALTH_DIRECTORY_SYNC_FAILED_REMEDY);
      case DIRECTORY_SYNC_STOPPED ->
          new Keys(
              TextKey.HEALTH_DIRECTORY_SYNC_STOPPED_SUMMARY,
              null,
              TextKey.HEALTH_DIRECTORY_SYNC_STOPPED_REMEDY);
      case LOGOUT_REJECTED ->
          new Keys(
              TextKey.HEALTH_LOGOUT_REJECTED_SUMMARY, null, TextKey.HEALTH_LOGOUT_REJECTED_REMEDY);
      case SCANNER_UNAVAILABLE ->
          new Keys(
              TextKey.HEALTH_SCANNER_UNAVAILABLE_SUMMARY,
              null,
              TextKey.HEALTH_SCANNER_UNAVAILABLE_REMEDY);
      case MODEL_FAILING ->
          new Keys(TextKey.HEALTH_MODEL_FAILING_SUMMARY, null, TextKey.HEALTH_MODEL_FAILING_REMEDY);
      case BACKEND_WEBHOOK_DELAYED ->
          new Keys(
              TextKey.HEALTH_BACKEND_WEBHOOK_DELAYED_SUMMARY,
              TextKey.HEALTH_OLDEST_UNDELIVERED,
              TextKey.HEALTH_BACKEND_WEBHOOK_DELAYED_REMEDY);
      case SEARCH_INDEX_FULL ->
          new Keys(
              TextKey.HEALTH_SEARCH_INDEX_FULL_SUMMARY,
              null,
              TextKey.HEALTH_SEARCH_INDEX_FULL_REMEDY);
      case SEARCH_UNAVAILABLE ->
          new Keys(
              TextKey.HEALTH_SEARCH_UNAVAILABLE_SUMMARY,
              null,
              TextKey.HEALTH_SEARCH_UNAVAILABLE_REMEDY);
    };
  }
}
