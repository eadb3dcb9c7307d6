package io.kodama.platform.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Parses the text of a setting.
 *
 * @param allowed a human-readable description of the unit and bounds
 * @param parser throws {@link IllegalArgumentException} for an invalid value
 */
public record SettingType<T>(String allowed, Function<String, T> parser) {

  public static SettingType<Integer> integer(int min, int max) {
    return new SettingType<>(
        "%d to %d".formatted(min, max),
        text -> (int) requireInRange(QuantityParser.number(text), min, max));
  }

  /** A duration with units; see {@link QuantityParser}. */
  public static SettingType<Duration> duration(String min, String max) {
    return new SettingType<>(
        "%s to %s (ms, s, m, h, d)".formatted(min, max),
        text -> {
          Duration value = QuantityParser.duration(text);
          requireInRange(
              value.toMillis(),
              QuantityParser.duration(min).toMillis(),
              QuantityParser.duration(max).toMillis());
          return value;
        });
  }

  /** A number of bytes, with an optional unit; see {@link QuantityParser}. */
  public static SettingType<Integer> bytes(String min, String max) {
    return new SettingType<>(
        "%s to %s".formatted(min, max),
        text ->
            (int)
                requireInRange(
                    QuantityParser.bytes(text),
                    QuantityParser.bytes(min),
                    QuantityParser.bytes(max)));
  }

  /** A number of bytes that may exceed the {@code int} range. */
  public static SettingType<Long> size(String min, String max) {
    return new SettingType<>(
        "%s to %s".formatted(min, max),
        text ->
            requireInRange(
                QuantityParser.bytes(text), QuantityParser.bytes(min), QuantityParser.bytes(max)));
  }

  /** An optional value, which an empty string leaves unset. */
  public static <T> SettingType<Optional<T>> optional(SettingType<T> type) {
    return new SettingType<>(
        type.allowed(),
        text -> text.isEmpty() ? Optional.empty() : Optional.of(type.parser().apply(text)));
  }

  public static SettingType<Boolean> flag() {
    return new SettingType<>(
        "true or false",
        text ->
            switch (text.strip().toLowerCase(Locale.ROOT)) {
              case "true", "yes", "on", "1" -> true;
              case "false", "no", "off", "0" -> false;
              default -> throw new IllegalArgumentException();
            });
  }

  public static SettingType<String> text() {
    return new SettingType<>("text", Function.identity());
  }

  public static SettingType<String> matching(String pattern, String description) {
    Pattern compiled = Pattern.compile(pattern);
    return new SettingType<>(
        description,
        text -> {
          if (!compiled.matcher(text).matches()) {
            throw new IllegalArgumentException();
          }
          return text;
        });
  }

  public static SettingType<Path> path() {
    return new SettingType<>("a path", HomeFolder::expand);
  }

  /** Comma-separated strings, or a YAML list. */
  public static SettingType<List<String>> stringList() {
    return new SettingType<>(
        "a list",
        text ->
            Arrays.stream(text.split(",")).map(String::strip).filter(s -> !s.isEmpty()).toList());
  }

  /** Comma-separated IP addresses and networks. */
  public static SettingType<List<IpNetwork>> networks() {
    return new SettingType<>(
        "a list of IP addresses or networks such as 10.0.0.0/8",
        text -> stringList().parser().apply(text).stream().map(IpNetwork::parse).toList());
  }

  public static <E extends Enum<E>> SettingType<E> oneOf(Class<E> type) {
    List<String> names =
        Arrays.stream(type.getEnumConstants()).map(SettingType::lowercaseName).toList();
    return new SettingType<>(
        String.join(" or ", names),
        text -> Enum.valueOf(type, text.strip().toUpperCase(Locale.ROOT)));
  }

  public static <E extends Enum<E>> SettingType<List<E>> someOf(Class<E> type) {
    SettingType<E> one = oneOf(type);
    return new SettingType<>(
        "a list of " + one.allowed(),
        text -> stringList().parser().apply(text).stream().map(one.parser()).distinct().toList());
  }

  private static String lowercaseName(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  private static long requireInRange(long value, long min, long max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException();
    }
    return value;
  }
}
