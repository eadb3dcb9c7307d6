package io.kodama.feature.importexport.imports.own;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.rules.BlockedWords;
import io.kodama.core.rules.SlowModeTracker;
import io.kodama.model.VisibleText;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.config.TeamOverrides;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads optional fields of a Kodama export. An invalid value throws {@link
 * IllegalArgumentException}.
 */
final class KodamaExportFields {

  static final String ID_PREFIX = "kodama:";

  private static final long MAX_MILLIS = Instant.parse("9999-12-31T23:59:59.999Z").toEpochMilli();

  private KodamaExportFields() {}

  private static boolean isAbsent(JsonNode value) {
    return value.isNull() || value.isMissingNode();
  }

  static @Nullable String text(JsonNode value) {
    return isAbsent(value) ? null : value.asText();
  }

  /**
   * @param maxLength the maximum length in code points
   */
  static @Nullable String line(JsonNode value, int maxLength) {
    String text = text(value);
    if (text != null
        && (text.codePointCount(0, text.length()) > maxLength
            || text.codePoints().anyMatch(Character::isISOControl))) {
      throw new IllegalArgumentException("expected a short single line");
    }
    return text == null || VisibleText.isBlank(text) ? null : text;
  }

  static Optional<Long> number(JsonNode value, long min, long max) {
    if (isAbsent(value)) {
      return Optional.empty();
    }
    if (!value.canConvertToLong() || value.asLong() < min || value.asLong() > max) {
      throw new IllegalArgumentException("out of range");
    }
    return Optional.of(value.asLong());
  }

  static <E extends Enum<E>> Optional<E> enumValue(JsonNode value, Class<E> type) {
    return Optional.ofNullable(text(value))
        .map(word -> Enum.valueOf(type, word.toUpperCase(Locale.ROOT)));
  }

  static Optional<Integer> retentionDays(JsonNode parent) {
    return number(parent.path("retention_days"), 0, TeamConfig.MAX_RETENTION_DAYS)
        .map(Math::toIntExact);
  }

  /** Applies the ranges of the settings API. */
  static TeamOverrides settings(JsonNode all) {
    long maxWindow = Duration.ofDays(3650).toSeconds();
    return new TeamOverrides(
        Optional.ofNullable(line(all.path("name"), 100)),
        enumValue(all.path("registration"), TeamConfig.RegistrationPolicy.class),
        enumValue(all.path("invites"), TeamConfig.PermittedUsers.class),
        enumValue(all.path("emoji"), TeamConfig.PermittedUsers.class),
        number(all.path("edit_window_s"), 0, maxWindow).map(Duration::ofSeconds),
        number(all.path("max_file_size"), 1, 1L << 40),
        retentionDays(all),
        enumValue(all.path("room_retention"), TeamConfig.RoomOverridePolicy.class),
        all.has("email_domains")
            ? Optional.of(domains(all.path("email_domains")))
            : Optional.empty(),
        number(all.path("file_quota"), 0, 1L << 50),
        number(all.path("file_quota_per_person"), 0, 1L << 50),
        Optional.of(all.path("offline_storage"))
            .filter(JsonNode::isBoolean)
            .map(JsonNode::booleanValue));
  }

  static int slowModeSeconds(JsonNode room) {
    long max = SlowModeTracker.MAX_INTERVAL.toSeconds();
    return number(room.path("slow_mode_s"), 0, max).orElse(0L).intValue();
  }

  static List<String> blockedWords(JsonNode settings) {
    return BlockedWords.validate(
        settings.path("blocked_words").valueStream().map(word -> word.asText("")).toList());
  }

  private static List<String> domains(JsonNode list) {
    List<String> domains = new ArrayList<>();
    for (JsonNode domain : list) {
      domains.add(
          TeamConfig.parseEmailDomain(domain.asText()).orElseThrow(IllegalArgumentException::new));
    }
    return domains;
  }

  /** Returns a time in epoch milliseconds, or 0 if it is absent. */
  static long millis(JsonNode value) {
    return number(value, 0, MAX_MILLIS).orElse(0L);
  }

  static String id(JsonNode id) {
    return ID_PREFIX + id.asText("");
  }
}
