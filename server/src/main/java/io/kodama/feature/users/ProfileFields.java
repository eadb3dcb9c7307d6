package io.kodama.feature.users;

import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Problem;
import io.kodama.core.store.Profile.Status;
import io.kodama.core.store.Profile.WorkingHours;
import io.kodama.model.Normalization;
import io.kodama.model.ReactionText;
import io.kodama.model.VisibleText;
import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Validates profile fields, in the manner of {@link Fields}. */
final class ProfileFields {

  private static final int MAX_READING = 64;

  private static final int MAX_STATUS = 100;

  private static final Duration LONGEST_STATUS = Duration.ofDays(366);
  private static final Pattern TIME = Pattern.compile("([01][0-9]|2[0-3]):[0-5][0-9]");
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
    String reading = VisibleText.name(Normalization.of(text, Normalizer.Form.NFKC));
    boolean wellFormed =
        reading.isEmpty() || (isLine(reading, MAX_READING) && !VisibleText.isBlank(reading));
    if (!wellFormed || reading.codePoints().anyMatch(Character::isIdeographic)) {
      throw Problem.invalid("reading must be up to 64 kana or letters, and no kanji");
    }
    return reading;
  }

  static Status status(StatusFields fields, Instant now) {
    String emoji = given(fields.emoji());
    String text = given(fields.text());
    if (emoji == null && text == null) {
      return NO_STATUS;
    }
    return new Status(
        emoji == null
            ? null
            : ReactionText.emoji(emoji)
                .orElseThrow(() -> Problem.invalid("status.emoji must be one emoji")),
        text == null ? null : statusText(text),
        fields.until() == null ? null : until(fields.until(), now));
  }

  private static @Nullable String given(@Nullable String text) {
    return text == null || text.isBlank() ? null : text;
  }

  private static String statusText(String text) {
    String line = VisibleText.name(text);
    if (VisibleText.isBlank(line) || !isLine(line, MAX_STATUS)) {
      throw Problem.invalid("status.text must be one line of up to " + MAX_STATUS + " characters");
    }
    return line;
  }

  private static Instant until(String text, Instant now) {
    try {
      Instant until = Instant.parse(text);
      if (until.isAfter(now) && until.isBefore(now.plus(LONGEST_STATUS))) {
        return until;
      }
    } catch (DateTimeParseException e) {
      throw Problem.invalid("status.until must be a time such as 2026-05-01T12:00:00Z");
    }
    throw Problem.invalid("status.until must be within a year from now");
  }

  static WorkingHours workingHours(HoursFields fields) {
    if (fields.days() == null || fields.days().isEmpty()) {
      return NO_HOURS;
    }
    LocalTime from = time(fields.from(), "working_hours.from");
    LocalTime to = time(fields.to(), "working_hours.to");
    if (from.equals(to)) {
      throw Problem.invalid("working_hours must begin and end at different times");
    }
    return new WorkingHours(
        fields.days().stream().map(ProfileFields::day).collect(Collectors.toSet()),
        from,
        to,
        zone(fields.timeZone()));
  }

  private static DayOfWeek day(@Nullable Integer number) {
    if (number == null || number < 1 || number > 7) {
      throw Problem.invalid("working_hours.days are numbers from 1, Monday, to 7, Sunday");
    }
    return DayOfWeek.of(number);
  }

  private static LocalTime time(@Nullable String text, String name) {
    if (!TIME.matcher(Fields.required(text, name)).matches()) {
      throw Problem.invalid(name + " must be a time such as 09:30");
    }
    return LocalTime.parse(text);
  }

  private static ZoneId zone(@Nullable String text) {
    try {
      return ZoneId.of(Fields.required(text, "working_hours.time_zone"));
    } catch (DateTimeException e) {
      throw Problem.invalid("working_hours.time_zone must be a time zone such as Asia/Tokyo");
    }
  }

  private static boolean isLine(String text, int most) {
    return text.codePointCount(0, text.length()) <= most
        && text.codePoints()
            .noneMatch(
                c ->
                    Character.isISOControl(c)
                        || Character.getType(c) == Character.LINE_SEPARATOR
                        || Character.getType(c) == Character.PARAGRAPH_SEPARATOR);
  }
}
