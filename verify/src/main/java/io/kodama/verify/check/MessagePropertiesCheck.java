package io.kodama.verify.check;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.verify.history.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Checks that each acknowledged sample message is stored once and reaches each device, with all
 * acknowledged properties, and that a rejected one appears nowhere.
 */
final class MessagePropertiesCheck implements GuaranteeCheck {

  private record Logged(JsonNode value, long line) {}

  /** What the log contains about one message. */
  private static final class Trace {
    final Map<String, Logged> expected = new TreeMap<>();
    final Map<String, List<Logged>> copies = new TreeMap<>();
    String kind = "";
    long acknowledgedLine;
    long rejectedLine;
  }

  private final ViolationCollector findings = new ViolationCollector("Message properties");
  private final Map<String, Trace> traces = new TreeMap<>();
  private final Set<String> readers = new TreeSet<>(Set.of(Event.FRESH));

  @Override
  public void accept(Event event, long line) {
    switch (event) {
      case Event.Expected expected -> {
        Trace trace = trace(expected.key());
        trace.kind = expected.kind();
        trace.acknowledgedLine = line;
        expected
            .fields()
            .properties()
            .forEach(
                field -> trace.expected.put(field.getKey(), new Logged(field.getValue(), line)));
      }
      case Event.Observed observed -> {
        readers.add(observed.by());
        trace(observed.key())
            .copies
            .computeIfAbsent(observed.by(), _ -> new ArrayList<>())
            .add(new Logged(observed.message(), line));
      }
      case Event.SampleResult result when !result.rejection().isEmpty() ->
          trace(result.key()).rejectedLine = line;
      default -> {}
    }
  }

  private Trace trace(String key) {
    return traces.computeIfAbsent(key, _ -> new Trace());
  }

  @Override
  public Verdict verdict() {
    for (Trace trace : traces.values()) {
      if (trace.acknowledgedLine > 0) {
        readers.forEach(reader -> compare(trace, reader));
      } else if (trace.rejectedLine > 0 && !trace.copies.isEmpty()) {
        findings.addViolation("a rejected message was stored", trace.rejectedLine);
      }
    }
    return findings.verdict();
  }

  private void compare(Trace trace, String reader) {
    findings.countCase();
    String subject =
        trace.kind + (reader.equals(Event.FRESH) ? " was stored" : " reached " + reader);
    List<Logged> copies = trace.copies.getOrDefault(reader, List.of());
    if (copies.size() != 1) {
      findings.addViolation(subject + " " + copies.size() + " times", trace.acknowledgedLine);
      return;
    }
    Logged copy = copies.getFirst();
    trace.expected.forEach(
        (field, expected) -> {
          if (!matches(expected.value(), copy.value().path(field))) {
            findings.addViolation(
                "%s with a wrong or missing '%s'".formatted(subject, field),
                expected.line(),
                copy.line());
          }
        });
  }

  /** An object may have additional fields, but an array must have the same length. */
  private static boolean matches(JsonNode expected, JsonNode actual) {
    boolean absent = actual.isMissingNode() || actual.isNull();
    if (expected.isNull()) {
      return absent || (actual.isBoolean() && !actual.booleanValue());
    }
    if (expected.isObject()) {
      return expected.properties().stream()
          .allMatch(field -> matches(field.getValue(), actual.path(field.getKey())));
    }
    if (expected.isArray()) {
      return expected.size() == actual.size()
          && IntStream.range(0, expected.size())
              .allMatch(i -> matches(expected.path(i), actual.path(i)));
    }
    return expected.asText().equals("*") ? !absent : expected.equals(actual);
  }
}
