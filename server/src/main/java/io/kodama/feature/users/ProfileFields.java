package io.kodama.feature.users;

import io.kodama.core.api.ScheduleFields;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.store.Profile.Status;
import io.kodama.core.store.Profile.WorkingHours;
import io.kodama.core.store.ProfileField;
import io.kodama.model.Normalization;
import io.kodama.model.ReactionText;
import io.kodama.model.VisibleText;
import java.text.Normalizer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Validates profile fields, in the manner of {@link RequestFields}. */
public final class ProfileFields {

  private static final int MAX_READING_CODE_POINTS = 64;

  private static final int MAX_STATUS_CODE_POINTS = 100;

  private static final Duration MAX_STATUS_DURATION = Duration.ofDays(366);
  private static final ScheduleFields WORKING_HOURS = new ScheduleFields("working_hours", "09:30");
  private static final Status NO_STATUS = new Status(null, null, null);
  private static final WorkingHours NO_HOURS =
      new WorkingHours(Set.of(), LocalTime.MIN, LocalTime.MIN, ZoneId.of("UTC"));

  private ProfileFields() {}

  /** A custom status in a request. An empty object clears it. */
  record StatusFields(@Nullable String emoji, @Nullable String text, @Nullable String until) {}

  /** Working hours in a request. An empty object clears them. */
  record HoursFields(
      @Nullable List<@Nullable Integer> days,
      @Nullable String from,
      @Nullable String to,
      @Nullable String timeZone) {}

  /** Validates the phonetic reading of a name. An empty string means none. */
  static String reading(String text) {
    String reading = VisibleText.normalizeName(Normalization.of(text, Normalizer.Form.NFKC));
    boolean wellFormed =
        reading.isEmpty()
            || (isSingleLine(reading, MAX_READING_CODE_POINTS) && !VisibleText.isBlank(reading));
    if (!wellFormed || reading.codePoints().anyMatch(Character::isIdeographic)) {
      throw ApiException.invalid(
          "reading must have at most 64 kana or letters and must not contain kanji");
    }
    return reading;
  }

  /** Validates the fields that are not null. An empty string in the result clears a field. */
  public static Map<ProfileField, String> details(
      @Nullable String jobTitle, @Nullable String department, @Nullable String phone) {
    Map<ProfileField, String> details = new EnumMap<>(ProfileField.class);
    put(details, ProfileField.JOB_TITLE, jobTitle);
    put(details, ProfileField.DEPARTMENT, department);
    put(details, ProfileField.PHONE, phone);
    return details;
  }

  private static void put(
      Map<ProfileField, String> details, ProfileField field, @Nullable String text) {
    if (text == null) {
      return;
    }
    if (!isSingleLine(text.strip(), field.maxLength())) {
      throw ApiException.invalid(
          "%s must be one line of up to %d characters".formatted(field.key(), field.maxLength()));
    }
    details.put(field, field.sanitize(text));
  }

  static Status status(StatusFields fields, Instant now) {
    String emoji = blankToNull(fields.emoji());
    String text = blankToNull(fields.text());
    if (emoji == null && text == null) {
      if (blankToNull(fields.until()) != null) {
        throw ApiException.invalid("status.until requires status.emoji or status.text");
      }
      return NO_STATUS;
    }
    return new Status(
        emoji == null
            ? null
            : ReactionText.emoji(emoji)
                .orElseThrow(() -> ApiException.invalid("status.emoji must be one emoji")),
        text == null ? null : statusText(text),
        fields.until() == null ? null : parseUntil(fields.until(), now));
  }

  private static @Nullable String blankToNull(@Nullable String text) {
    return text == null || text.isBlank() ? null : text;
  }

  private static String statusText(String text) {
    String line = VisibleText.normalizeName(text);
    if (VisibleText.isBlank(line) || !isSingleLine(line, MAX_STATUS_CODE_POINTS)) {
      throw ApiException.invalid(
          "status.text must be one line of up to " + MAX_STATUS_CODE_POINTS + " characters");
    }
    return line;
  }

  private static Instant parseUntil(String text, Instant now) {
    try {
      Instant until = Instant.parse(text);
      if (until.isAfter(now) && until.isBefore(now.plus(MAX_STATUS_DURATION))) {
        return until;
      }
    } catch (DateTimeParseException e) {
      throw ApiException.invalid("status.until must be a time such as 2026-05-01T12:00:00Z");
    }
    throw ApiException.invalid("status.until must be within a year from now");
  }

  static WorkingHours workingHours(HoursFields fields) {
    if ((fields.days() == null || fields.days().isEmpty())
        && (fields.from() != null || fields.to() != null || fields.timeZone() != null)) {
      throw ApiException.invalid("working_hours.days is required with from, to and time_zone");
    }
    if (fields.days() == null || fields.days().isEmpty()) {
      return NO_HOURS;
    }
    LocalTime from = WORKING_HOURS.time(fields.from(), "from");
    LocalTime to = WORKING_HOURS.time(fields.to(), "to");
    if (from.equals(to)) {
      throw ApiException.invalid("working_hours must start and end at different times");
    }
    return new WorkingHours(
        fields.days().stream().map(WORKING_HOURS::day).collect(Collectors.toSet()),
        from,
        to,
        WORKING_HOURS.timeZone(fields.timeZone()));
  }

  private static boolean isSingleLine(String text, int maxLength) {
    return text.codePointCount(0, text.length()) <= maxLength
        && text.codePoints()
            .noneMatch(
                c ->
                    Character.isISOControl(c)
                        || Character.getType(c) == Character.LINE_SEPARATOR
                        || Character.getType(c) == Character.PARAGRAPH_SEPARATOR);
  }
}
