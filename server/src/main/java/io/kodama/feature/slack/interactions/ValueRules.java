package io.kodama.feature.slack.interactions;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.platform.slack.SlackControl;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks a value against the control that clients received, without I/O. */
final class ValueRules {

  /** In code points, for an input without {@code max_length}. */
  static final int MAX_TEXT_LENGTH = 10_000;

  /** For a menu of users or rooms without {@code max_selected_items}. */
  private static final int MAX_SELECTED = 100;

  private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");
  private static final Pattern TIME = Pattern.compile("([01]\\d|2[0-3]):[0-5]\\d");
  private static final Pattern SECONDS = Pattern.compile("\\d{1,10}");
  private static final Pattern EMAIL = Pattern.compile("[^\\s@]++@[^\\s@]++");
  private static final Pattern URL = Pattern.compile("(?i)https?://[^\\s/]\\S*+");
  private static final Pattern INTEGER = Pattern.compile("-?\\d{1,100}");
  private static final Pattern DECIMAL =
      Pattern.compile("-?(\\d{1,100}+(\\.\\d{0,100})?|\\.\\d{1,100})");

  private ValueRules() {}

  /** Returns why the control does not offer the values, or null. Does not check users and rooms. */
  static @Nullable String findProblem(SlackControl control, List<String> values) {
    JsonNode wire = control.wire();
    int maximum = maxCount(control);
    if (values.size() > maximum) {
      return "The number of values must be at most " + maximum + ".";
    }
    if (values.stream().anyMatch(Objects::isNull) || Set.copyOf(values).size() < values.size()) {
      return "The values must be distinct strings.";
    }
    if (values.isEmpty() || selectsIds(control)) {
      return null;
    }
    String value = values.getFirst();
    return switch (wire.path("type").asText()) {
      case "date" -> isDate(value) ? null : "Enter a date such as 2027-01-31.";
      case "time" -> expect(TIME, value, "Enter a time such as 09:30.");
      case "datetime" -> expect(SECONDS, value, "Enter a date and time between 1970 and 2285.");
      case "text_input" -> findTextProblem(wire, value);
      default ->
          control.options().keySet().containsAll(values) ? null : "Select one of the options.";
    };
  }

  static boolean selectsIds(SlackControl control) {
    return !control.wire().path("source").asText("static").equals("static");
  }

  static boolean isMultiple(SlackControl control) {
    return control.wire().path("multiple").asBoolean()
        || control.wire().path("type").asText().equals("checkboxes");
  }

  private static int maxCount(SlackControl control) {
    if (isMultiple(control)) {
      return control
          .wire()
          .path("max_selected")
          .asInt(Math.max(MAX_SELECTED, control.options().size()));
    }
    return control.wire().path("type").asText().equals("button") ? 0 : 1;
  }

  private static @Nullable String findTextProblem(JsonNode wire, String text) {
    int length = text.codePointCount(0, text.length());
    int minimum = wire.path("min_length").asInt();
    int maximum = wire.path("max_length").asInt(MAX_TEXT_LENGTH);
    if (length < minimum) {
      return "Enter at least " + minimum + " characters.";
    }
    if (length > maximum) {
      return "Enter at most " + maximum + " characters.";
    }
    boolean mayBreakLines =
        wire.path("multiline").asBoolean() || text.equals(wire.at("/initial/0").asText());
    if (!mayBreakLines && (text.contains("\n") || text.contains("\r"))) {
      return "Enter a single line.";
    }
    return switch (wire.path("format").asText()) {
      case "email" -> expect(EMAIL, text, "Enter an email address.");
      case "url" -> expect(URL, text, "Enter a URL that starts with http:// or https://.");
      case "integer" ->
          INTEGER.matcher(text).matches() ? findRangeProblem(wire, text) : "Enter a whole number.";
      case "decimal" ->
          DECIMAL.matcher(text).matches() ? findRangeProblem(wire, text) : "Enter a number.";
      default -> null;
    };
  }

  private static @Nullable String findRangeProblem(JsonNode wire, String text) {
    BigDecimal number = new BigDecimal(text);
    if (wire.has("min") && number.compareTo(wire.path("min").decimalValue()) < 0) {
      return "Enter a number of at least " + wire.path("min").asText() + ".";
    }
    if (wire.has("max") && number.compareTo(wire.path("max").decimalValue()) > 0) {
      return "Enter a number of at most " + wire.path("max").asText() + ".";
    }
    return null;
  }

  private static boolean isDate(String text) {
    try {
      return DATE.matcher(text).matches() && LocalDate.parse(text).getYear() > 0;
    } catch (DateTimeParseException e) {
      return false;
    }
  }

  private static @Nullable String expect(Pattern pattern, String text, String problem) {
    return pattern.matcher(text).matches() ? null : problem;
  }
}
