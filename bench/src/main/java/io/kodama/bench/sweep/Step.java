package io.kodama.bench.sweep;

import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One line of an operation table. The header of {@code messages.txt} describes the syntax.
 *
 * @param operation the path of an HTTP request, or the name of a method, tool, frame or command
 * @param argument the rest of the call, such as the body
 * @param expected the error status or the frame that the call must return; empty for any success
 * @param captures the JSON pointer into the response for each variable that the step sets
 */
record Step(
    String caller,
    String verb,
    String operation,
    String argument,
    String expected,
    Map<String, String> captures) {

  private static final Pattern LINE =
      Pattern.compile("(\\S+) (\\w+) (\\S+)(?: (?![=-]>)(.*?))?(?: => (\\S+))?(?: -> (.+))?");

  static Step parse(String line) {
    Matcher parts = LINE.matcher(line);
    if (!parts.matches()) {
      throw new IllegalArgumentException("Malformed step: " + line);
    }
    return new Step(
        parts.group(1),
        parts.group(2),
        parts.group(3),
        Objects.requireNonNullElse(parts.group(4), ""),
        Objects.requireNonNullElse(parts.group(5), ""),
        parts.group(6) == null
            ? Map.of()
            : Arrays.stream(parts.group(6).split(" ", -1))
                .map(capture -> capture.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
  }

  Interface through() {
    return Interface.ofVerb(verb);
  }

  /** Returns the name in the report. Steps with the same name share their samples. */
  String name() {
    return String.join(" ", caller, verb, operation, argument).strip()
        + (expected.isEmpty() ? "" : " => " + expected);
  }

  /** Returns this step with its placeholders replaced, and its argument in JSON's quotes. */
  Step expand(UnaryOperator<String> values) {
    return new Step(
        values.apply(caller),
        verb,
        values.apply(operation),
        values.apply(argument.replace('\'', '"')),
        expected,
        captures);
  }
}
