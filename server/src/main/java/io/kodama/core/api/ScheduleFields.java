package io.kodama.core.api;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.RequestFields;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Validates the fields of a weekly schedule in a request.
 *
 * @param name the field that contains the schedule
 * @param exampleTime shown in the error for an invalid time
 */
public record ScheduleFields(String name, String exampleTime) {
  private static final Pattern TIME = Pattern.compile("([01][0-9]|2[0-3]):[0-5][0-9]");

  public LocalTime time(@Nullable String text, String field) {
    String path = name + "." + field;
    if (!TIME.matcher(RequestFields.required(text, path)).matches()) {
      throw ApiException.invalid(path + " must be a time such as " + exampleTime);
    }
    return LocalTime.parse(text);
  }

  public DayOfWeek day(@Nullable Integer number) {
    if (number == null || number < 1 || number > 7) {
      throw ApiException.invalid(name + ".days must be numbers from 1 (Monday) to 7 (Sunday)");
    }
    return DayOfWeek.of(number);
  }

  public ZoneId timeZone(@Nullable String text) {
    try {
      return ZoneId.of(RequestFields.required(text, name + ".time_zone"));
    } catch (DateTimeException e) {
      throw ApiException.invalid(name + ".time_zone must be a time zone such as Asia/Tokyo");
    }
  }
}
