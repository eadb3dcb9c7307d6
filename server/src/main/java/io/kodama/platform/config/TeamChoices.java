package io.kodama.platform.config;

import io.kodama.platform.config.TeamConfig.Circle;
import io.kodama.platform.config.TeamConfig.Registration;
import io.kodama.platform.config.TeamConfig.RuledBy;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A partial {@link TeamConfig}. An empty value falls back to the next source. */
public record TeamChoices(
    Optional<String> name,
    Optional<Registration> registration,
    Optional<Circle> invites,
    Optional<Circle> emoji,
    Optional<Duration> editWindow,
    Optional<Long> maxFileSize,
    Optional<Integer> retentionDays,
    Optional<RuledBy> roomRetention,
    Optional<List<String>> emailDomains,
    Optional<Long> fileQuota,
    Optional<Long> fileQuotaPerPerson) {

  /** Overrides nothing. */
  public static final TeamChoices NONE =
      new TeamChoices(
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
  public String changesTo(TeamChoices before) {
    return Stream.of(
            change("name", name, before.name),
            change("registration", registration, before.registration),
            change("invites", invites, before.invites),
            change("emoji", emoji, before.emoji),
            change(
                "edit_window_s",
                editWindow.map(Duration::toSeconds),
                before.editWindow.map(Duration::toSeconds)),
            change("max_file_size", maxFileSize, before.maxFileSize),
            change("retention_days", retentionDays, before.retentionDays),
            change("room_retention", roomRetention, before.roomRetention),
            change("email_domains", emailDomains, before.emailDomains),
            change("file_quota", fileQuota, before.fileQuota),
            change("file_quota_per_person", fileQuotaPerPerson, before.fileQuotaPerPerson))
        .flatMap(Optional::stream)
        .collect(Collectors.joining(", "));
  }

  private static Optional<String> change(String what, Optional<?> now, Optional<?> before) {
    return now.equals(before)
        ? Optional.empty()
        : now.map(
            value ->
                what
                    + ": "
                    + (value instanceof Enum<?> word
                        ? word.name().toLowerCase(Locale.ROOT)
                        : value));
  }

  /** Returns these values, with the empty ones taken from {@code others}. */
  public TeamChoices or(TeamChoices others) {
    return new TeamChoices(
        name.or(others::name),
        registration.or(others::registration),
        invites.or(others::invites),
        emoji.or(others::emoji),
        editWindow.or(others::editWindow),
        maxFileSize.or(others::maxFileSize),
        retentionDays.or(others::retentionDays),
        roomRetention.or(others::roomRetention),
        emailDomains.or(others::emailDomains),
        fileQuota.or(others::fileQuota),
        fileQuotaPerPerson.or(others::fileQuotaPerPerson));
  }
}
