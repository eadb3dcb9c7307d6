package io.kodama.bench.sweep;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The values of the placeholders in one run of a script. */
final class Variables {

  /** A capital letter before a colon converts the value to a Slack ID of that kind. */
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(?:([A-Z]):)?([a-z_.]+|\\d+)}");

  private static final int SLACK_ID_DIGITS = 10;

  private final Map<String, String> values;
  private final Function<String, Map<String, String>> targets;

  /**
   * @param targets returns the next row of a query in {@code targets.sql}
   */
  Variables(Map<String, String> shared, Function<String, Map<String, String>> targets) {
    this.values = new HashMap<>(shared);
    this.targets = targets;
    Instant tomorrow = Instant.now().plus(1, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS);
    values.put("tomorrow", tomorrow.toString());
    values.put("tomorrow_seconds", String.valueOf(tomorrow.getEpochSecond()));
    values.put("name", "n" + UUID.randomUUID().toString().substring(24));
  }

  Map<String, String> values() {
    return values;
  }

  String expand(String template) {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(found -> Matcher.quoteReplacement(replace(found)));
  }

  private String replace(MatchResult placeholder) {
    String value = get(placeholder.group(2));
    if (placeholder.group(1) == null) {
      return value;
    }
    String digits = Long.toString(Long.parseLong(value), 36).toUpperCase(Locale.ROOT);
    return placeholder.group(1)
        + "0".repeat(Math.max(0, SLACK_ID_DIGITS - digits.length()))
        + digits;
  }

  private String get(String name) {
    if (name.equals("uuid")) {
      return UUID.randomUUID().toString();
    }
    if (!values.containsKey(name) && name.contains(".")) {
      values.putAll(targets.apply(name.substring(0, name.indexOf('.'))));
    }
    String value = Character.isDigit(name.charAt(0)) ? name : values.get(name);
    if (value == null) {
      throw new IllegalArgumentException("No value for {" + name + "}");
    }
    return value;
  }
}
