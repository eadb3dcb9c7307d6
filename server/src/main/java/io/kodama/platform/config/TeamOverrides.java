package io.kodama.platform.config;

import io.kodama.platform.config.TeamConfig.PermittedUsers;
import io.kodama.platform.config.TeamConfig.RegistrationPolicy;
import io.kodama.platform.config.TeamConfig.RoomOverridePolicy;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A partial {@link TeamConfig}. An empty value falls back to the next source. */
public record TeamOverrides(
    Optional<String> name,
    Optional<RegistrationPolicy> registration,
    Optional<PermittedUsers> invites,
    Optional<PermittedUsers> emoji,
    Optional<Duration> editWindow,
    Optional<Long> maxFileSize,
    Optional<Integer> retentionDays,
    Optional<RoomOverridePolicy> roomRetention,
    Optional<List<String>> emailDomains,
    Optional<Long> fileQuota,
    Optional<Long> fileQuotaPerPerson,
    Optional<Boolean> offlineStorage) {

  /** Overrides nothing. */
  public static final TeamOverrides NONE =
      new TeamOverrides(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  /** Returns a human-readable list of the values that differ from {@code before}. */
  public String describeChangesFrom(TeamOverrides before) {
    return Stream.of(
            describeChange("name", name, before.name),
            describeChange("registration", registration, before.registration),
            describeChange("invites", invites, before.invites),
            describeChange("emoji", emoji, before.emoji),
            describeChange(
                "edit_window_s",
                editWindow.map(Duration::toSeconds),
                before.editWindow.map(Duration::toSeconds)),
            describeChange("max_file_size", maxFileSize, before.maxFileSize),
            describeChange("retention_days", retentionDays, before.retentionDays),
            describeChange("room_retention", roomRetention, before.roomRetention),
            describeChange("email_domains", emailDomains, before.emailDomains),
            describeChange("file_quota", fileQuota, before.fileQuota),
            describeChange("file_quota_per_person", fileQuotaPerPerson, before.fileQuotaPerPerson),
            describeChange("offline_storage", offlineStorage, before.offlineStorage))
        .flatMap(Optional::stream)
        .collect(Collectors.joining(", "));
  }

  private static Optional<String> describeChange(
      String field, Optional<?> now, Optional<?> before) {
    return now.equals(before)
        ? Optional.empty()
        : now.map(
            value ->
                field
                    + ": "
                    + (value instanceof Enum<?> word
                        ? word.name().toLowerCase(Locale.ROOT)
                        : value));
  }

  /** Returns these values, with the empty ones taken from {@code others}. */
  public TeamOverrides or(TeamOverrides fallback) {
    return new TeamOverrides(
        name.or(fallback::name),
        registration.or(fallback::registration),
        invites.or(fallback::invites),
        emoji.or(fallback::emoji),
        editWindow.or(fallback::editWindow),
        maxFileSize.or(fallback::maxFileSize),
        retentionDays.or(fallback::retentionDays),
        roomRetention.or(fallback::roomRetention),
        emailDomains.or(fallback::emailDomains),
        fileQuota.or(fallback::fileQuota),
        fileQuotaPerPerson.or(fallback::fileQuotaPerPerson),
        offlineStorage.or(fallback::offlineStorage));
  }
}
