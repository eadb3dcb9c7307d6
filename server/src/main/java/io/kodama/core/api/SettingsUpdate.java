package io.kodama.core.api;

import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Json;
import io.kodama.core.rest.Problem;
import io.kodama.platform.config.TeamChoices;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.config.TeamConfig.Circle;
import io.kodama.platform.config.TeamConfig.Registration;
import io.kodama.platform.config.TeamConfig.RuledBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

public record SettingsUpdate(
    @Nullable String name,
    @Nullable String registration,
    @Nullable String invites,
    @Nullable String emoji,
    @Nullable Long editWindowS,
    @Nullable Long maxFileSize,
    @Nullable Long retentionDays,
    @Nullable String roomRetention,
    @Nullable List<@Nullable String> emailDomains,
    @Nullable Long fileQuota,
    @Nullable Long fileQuotaPerPerson) {

  private static final long LONGEST_WINDOW = Duration.ofDays(3650).toSeconds();

  private static final long LARGEST_FILE = 1L << 40;

  private static final long LARGEST_QUOTA = 1L << 50;

  private static final int MOST_DOMAINS = 100;

  public TeamChoices choices() {
    return new TeamChoices(
        Optional.ofNullable(name).map(Fields::roomName),
        word(registration, "registration", Registration.class),
        word(invites, "invites", Circle.class),
        word(emoji, "emoji", Circle.class),
        within(editWindowS, "edit_window_s", 0, LONGEST_WINDOW).map(Duration::ofSeconds),
        within(maxFileSize, "max_file_size", 1, LARGEST_FILE),
        within(retentionDays, "retention_days", 0, TeamConfig.MAX_RETENTION_DAYS)
            .map(Math::toIntExact),
        word(roomRetention, "room_retention", RuledBy.class),
        Optional.ofNullable(emailDomains).map(SettingsUpdate::domains),
        within(fileQuota, "file_quota", 0, LARGEST_QUOTA),
        within(fileQuotaPerPerson, "file_quota_per_person", 0, LARGEST_QUOTA));
  }

  private static List<String> domains(List<@Nullable String> some) {
    if (some.size() > MOST_DOMAINS) {
      throw Problem.invalid("email_domains holds at most " + MOST_DOMAINS);
    }
    return some.stream()
        .map(
            one ->
                TeamConfig.emailDomain(one == null ? "" : one)
                    .orElseThrow(
                        () -> Problem.invalid("email_domains holds names such as example.com")))
        .distinct()
        .toList();
  }

  private static <E extends Enum<E>> Optional<E> word(
      @Nullable String text, String field, Class<E> type) {
    if (text == null) {
      return Optional.empty();
    }
    for (E value : type.getEnumConstants()) {
      if (Json.wireName(value).equals(text)) {
        return Optional.of(value);
      }
    }
    throw Problem.invalid(field + " has no such value");
  }

  private static Optional<Long> within(@Nullable Long value, String field, long min, long max) {
    if (value != null && (value < min || value > max)) {
      throw Problem.invalid("%s must be %d to %d".formatted(field, min, max));
    }
    return Optional.ofNullable(value);
  }

  /** Returns the JSON names of the settings that are present. */
  public static List<String> names(TeamChoices fixed) {
    List<String> names = new ArrayList<>();
    fixed.name().ifPresent(_ -> names.add("name"));
    fixed.registration().ifPresent(_ -> names.add("registration"));
    fixed.invites().ifPresent(_ -> names.add("invites"));
    fixed.emoji().ifPresent(_ -> names.add("emoji"));
    fixed.editWindow().ifPresent(_ -> names.add("edit_window_s"));
    fixed.maxFileSize().ifPresent(_ -> names.add("max_file_size"));
    fixed.retentionDays().ifPresent(_ -> names.add("retention_days"));
    fixed.roomRetention().ifPresent(_ -> names.add("room_retention"));
    fixed.emailDomains().ifPresent(_ -> names.add("email_domains"));
    fixed.fileQuota().ifPresent(_ -> names.add("file_quota"));
    fixed.fileQuotaPerPerson().ifPresent(_ -> names.add("file_quota_per_person"));
    return names;
  }
}
