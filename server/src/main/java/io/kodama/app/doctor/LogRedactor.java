package io.kodama.app.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.platform.runtime.ClassPathFolder;
import io.kodama.platform.runtime.Json;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes secrets and user data from logs. No pattern can recognize those, so only times, levels,
 * line numbers and text from the program itself are kept: class names, and the template of each
 * message without its arguments. Not thread-safe.
 */
final class LogRedactor {

  private static final String OMITTED = "(omitted)";
  private static final String TIME =
      "(\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{3}(?:Z| UTC|[+-]\\d\\d:\\d\\d))";
  private static final String LEVEL = "(TRACE|DEBUG|INFO|WARN|ERROR)";
  private static final Pattern EVENT = Pattern.compile(TIME + " " + LEVEL + " +(\\S+) +(.*)");
  private static final Pattern EXCEPTION =
      Pattern.compile("\\s*(Caused by: |Suppressed: |)([\\w.$]+)(?::|$)");
  private static final Pattern FRAME =
      Pattern.compile("\\s+at (?:[\\w.]+/)?([\\w.$]+)\\.[\\w$<>]+\\(\\w+\\.java:(\\d{1,4})\\)");
  private static final Pattern POSTGRES_EVENT =
      Pattern.compile(TIME + " \\[\\d+] (LOG|WARNING|ERROR|FATAL|PANIC): (.*)");
  private static final Pattern POSTGRES_PHRASE =
      Pattern.compile(
          "could not (open|read|write|extend|fsync|bind|locate)|No space left on device|No such file or directory"
              + "|Permission denied|Input/output error|out of memory|invalid page|invalid checkpoint|checksum"
              + "|deadlock detected|statement timeout|lock timeout|too many clients|authentication failed"
              + "|violates (unique|foreign key|check|not-null) constraint|terminated by signal|automatic recovery"
              + "|redo (starts|done)|starting PostgreSQL|ready to accept connections|shutdown request|is shut down");

  private final Map<String, byte[]> classFiles =
      ClassPathFolder.read("io/kodama", "app/Server.class");
  private final Map<String, List<String>> constantsByLogger = new HashMap<>();

  /** Redacts a line of PostgreSQL's log. */
  static Stream<String> postgres(String line) {
    Matcher event = POSTGRES_EVENT.matcher(line);
    if (!event.lookingAt()) {
      return Stream.empty();
    }
    String phrases =
        POSTGRES_PHRASE
            .matcher(event.group(3))
            .results()
            .map(MatchResult::group)
            .collect(Collectors.joining(" ... "));
    return Stream.of(
        event.group(1) + " " + event.group(2) + " " + (phrases.isEmpty() ? OMITTED : phrases));
  }

  /** Redacts a line of the server's log, in either format. */
  Stream<String> server(String line) {
    if (line.startsWith("{")) {
      return json(line);
    }
    Matcher event = EVENT.matcher(line);
    if (event.find()) {
      return Stream.of(event(event.group(1), event.group(2), event.group(3), event.group(4)));
    }
    Matcher frame = FRAME.matcher(line);
    if (frame.lookingAt()) {
      return frame(frame.group(1), Integer.parseInt(frame.group(2)));
    }
    Matcher exception = EXCEPTION.matcher(line);
    return exception.lookingAt()
        ? ifClass(exception.group(2)).map(name -> exception.group(1) + name)
        : Stream.empty();
  }

  private Stream<String> json(String line) {
    JsonNode event;
    try {
      event = Json.JSON.readTree(line);
    } catch (IOException e) {
      return Stream.empty();
    }
    String level = event.path("level").asText();
    if (!level.matches(LEVEL)) {
      return Stream.empty();
    }
    String logger = event.path("loggerName").asText();
    Stream.Builder<String> lines = Stream.builder();
    lines.add(
        event(
            Instant.ofEpochMilli(event.path("timestamp").asLong()).toString(),
            level,
            logger.substring(logger.lastIndexOf('.') + 1),
            event.path("formattedMessage").asText()));
    for (JsonNode thrown = event.path("throwable");
        thrown.isObject();
        thrown = thrown.path("cause")) {
      ifClass(thrown.path("className").asText()).forEach(lines);
      thrown
          .path("stepArray")
          .forEach(
              step ->
                  frame(step.path("className").asText(), step.path("lineNumber").asInt())
                      .forEach(lines));
    }
    return lines.build();
  }

  private String event(String time, String level, String logger, String message) {
    List<String> constants = constantsByLogger.computeIfAbsent(logger, this::stringConstants);
    String template =
        constants.stream()
            .filter(constant -> isTemplateOf(constant, message))
            .max(Comparator.comparingInt(String::length))
            .orElse(OMITTED);
    return time + " " + level + " " + (constants.isEmpty() ? "" : logger + " ") + template;
  }

  private List<String> stringConstants(String simpleName) {
    List<String> constants = new ArrayList<>();
    classFiles.forEach(
        (path, bytes) -> {
          if (path.endsWith("/" + simpleName + ".class")) {
            for (PoolEntry entry : ClassFile.of().parse(bytes).constantPool()) {
              if (entry instanceof StringEntry text && !text.stringValue().isBlank()) {
                constants.add(text.stringValue());
              }
            }
          }
        });
    return constants;
  }

  private static boolean isTemplateOf(String template, String message) {
    String[] parts = template.split("\\{}", -1);
    return message.startsWith(parts[0]) && Stream.of(parts).allMatch(message::contains);
  }

  private static Stream<String> frame(String className, int line) {
    return ifClass(className).map(name -> "\tat " + name + ":" + line);
  }

  private static Stream<String> ifClass(String name) {
    boolean exists =
        name.matches("[\\w.$]+")
            && LogRedactor.class.getResource("/" + name.replace('.', '/') + ".class") != null;
    return exists ? Stream.of(name) : Stream.empty();
  }
}
