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
record ValueType<T>(String allowed, Function<String, T> parser) {

  static ValueType<Integer> integer(int min, int max) {
    return new ValueType<>(
        "%d to %d".formatted(min, max), text -> (int) within(Quantity.number(text), min, max));
  }

  /** A duration with units; see {@link Quantity}. */
  static ValueType<Duration> duration(String min, String max) {
    return new ValueType<>(
        "%s to %s (ms, s, m, h, d)".formatted(min, max),
        text -> {
          Duration value = Quantity.duration(text);
          within(
              value.toMillis(),
              Quantity.duration(min).toMillis(),
              Quantity.duration(max).toMillis());
          return value;
        });
  }

  /** A number of bytes, with an optional unit; see {@link Quantity}. */
  static ValueType<Integer> bytes(String min, String max) {
    return new ValueType<>(
        "%s to %s".formatted(min, max),
        text -> (int) within(Quantity.bytes(text), Quantity.bytes(min), Quantity.bytes(max)));
  }

  /** A number of bytes that may exceed the {@code int} range. */
  static ValueType<Long> size(String min, String max) {
    return new ValueType<>(
        "%s to %s".formatted(min, max),
        text -> within(Quantity.bytes(text), Quantity.bytes(min), Quantity.bytes(max)));
  }

  /** An optional value, which an empty string leaves unset. */
  static <T> ValueType<Optional<T>> maybe(ValueType<T> type) {
    return new ValueType<>(
        type.allowed(),
        text -> text.isEmpty() ? Optional.empty() : Optional.of(type.parser().apply(text)));
  }

  static ValueType<Boolean> flag() {
    return new ValueType<>(
        "true or false",
        text ->
            switch (text.strip().toLowerCase(Locale.ROOT)) {
              case "true", "yes", "on", "1" -> true;
              case "false", "no", "off", "0" -> false;
              default -> throw new IllegalArgumentException();
            });
  }

  static ValueType<String> text() {
    return new ValueType<>("text", Function.identity());
  }

  static ValueType<String> matching(String pattern, String description) {
    Pattern form = Pattern.compile(pattern);
    return new ValueType<>(
        description,
        text -> {
          if (!form.matcher(text).matches()) {
            throw new IllegalArgumentException();
          }
          return text;
        });
  }

  static ValueType<Path> path() {
    return new ValueType<>("a path", HomeFolder::expand);
  }

  /** Comma-separated strings, or a YAML list. */
  static ValueType<List<String>> texts() {
    return new ValueType<>(
        "a list",
        text ->
            Arrays.stream(text.split(",")).map(String::strip).filter(s -> !s.isEmpty()).toList());
  }

  /** Comma-separated IP addresses and networks. */
  static ValueType<List<Network>> networks() {
    return new ValueType<>(
        "a list of IP addresses or networks such as 10.0.0.0/8",
        text -> texts().parser().apply(text).stream().map(Network::parse).toList());
  }

  static <E extends Enum<E>> ValueType<E> oneOf(Class<E> type) {
    List<String> names = Arrays.stream(type.getEnumConstants()).map(ValueType::wordOf).toList();
    return new ValueType<>(
        String.join(" or ", names),
        text -> Enum.valueOf(type, text.strip().toUpperCase(Locale.ROOT)));
  }

  static <E extends Enum<E>> ValueType<List<E>> someOf(Class<E> type) {
    ValueType<E> one = oneOf(type);
    return new ValueType<>(
        "a list of " + one.allowed(),
        text -> texts().parser().apply(text).stream().map(one.parser()).distinct().toList());
  }

  private static String wordOf(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  private static long within(long value, long min, long max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException();
    }
    return value;
  }
}
