package io.kodama.core.api;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.rest.RequestFields;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.config.TeamConfig.PermittedUsers;
import io.kodama.platform.config.TeamConfig.RegistrationPolicy;
import io.kodama.platform.config.TeamConfig.RoomOverridePolicy;
import io.kodama.platform.config.TeamOverrides;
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
    @Nullable Long fileQuotaPerPerson,
    @Nullable Boolean offlineStorage) {

  private static final long MAX_EDIT_WINDOW_SECONDS = Duration.ofDays(3650).toSeconds();

  private static final long MAX_FILE_BYTES = 1L << 40;

  private static final long MAX_QUOTA_BYTES = 1L << 50;

  private static final int MAX_DOMAINS = 100;

  public TeamOverrides choices() {
    return new TeamOverrides(
        Optional.ofNullable(name).map(RequestFields::roomName),
        parseEnum(registration, "registration", RegistrationPolicy.class),
        parseEnum(invites, "invites", PermittedUsers.class),
        parseEnum(emoji, "emoji", PermittedUsers.class),
        requireInRange(editWindowS, "edit_window_s", 0, MAX_EDIT_WINDOW_SECONDS)
            .map(Duration::ofSeconds),
        requireInRange(maxFileSize, "max_file_size", 1, MAX_FILE_BYTES),
        requireInRange(retentionDays, "retention_days", 0, TeamConfig.MAX_RETENTION_DAYS)
            .map(Math::toIntExact),
        parseEnum(roomRetention, "room_retention", RoomOverridePolicy.class),
        Optional.ofNullable(emailDomains).map(SettingsUpdate::parseDomains),
        requireInRange(fileQuota, "file_quota", 0, MAX_QUOTA_BYTES),
        requireInRange(fileQuotaPerPerson, "file_quota_per_person", 0, MAX_QUOTA_BYTES),
        Optional.ofNullable(offlineStorage));
  }

  private static List<String> parseDomains(List<@Nullable String> domains) {
    if (domains.size() > MAX_DOMAINS) {
      throw ApiException.invalid("email_domains must have at most " + MAX_DOMAINS + " items");
    }
    return domains.stream()
        .map(
            one ->
                TeamConfig.parseEmailDomain(one == null ? "" : one)
                    .orElseThrow(
                        () ->
                            ApiException.invalid(
                                "email_domains must contain domain names such as example.com")))
        .distinct()
        .toList();
  }

  private static <E extends Enum<E>> Optional<E> parseEnum(
      @Nullable String text, String field, Class<E> type) {
    if (text == null) {
      return Optional.empty();
    }
    for (E value : type.getEnumConstants()) {
      if (ApiJson.wireName(value).equals(text)) {
        return Optional.of(value);
      }
    }
    throw ApiException.invalid(field + " has an unsupported value");
  }

  private static Optional<Long> requireInRange(
      @Nullable Long value, String field, long min, long max) {
    if (value != null && (value < min || value > max)) {
      throw ApiException.invalid("%s must be between %d and %d".formatted(field, min, max));
    }
    return Optional.ofNullable(value);
  }

  /** Returns the JSON names of the settings that are present. */
  public static List<String> fieldNames(TeamOverrides fixed) {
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
    fixed.offlineStorage().ifPresent(_ -> names.add("offline_storage"));
    return names;
  }
}
