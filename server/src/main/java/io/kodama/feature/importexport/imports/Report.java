package io.kodama.feature.importexport.imports;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.feature.importexport.imports.Source.LeftOut;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The outcome of every record in an export. Not thread-safe. */
public final class Report {

  /** The kinds of records that are counted. */
  public enum Kind {
    PEOPLE,
    ROOMS,
    MESSAGES,
    FILES,
    /** Custom emoji. */
    EMOJI,
    /** This and the next three kinds count details of both new and previously imported messages. */
    REPLIES,
    REACTIONS,
    EDITED,
    PINNED,
    /** Records of no other kind, such as unknown files and lines. */
    OTHER
  }

  /** The outcome of a record. */
  public enum End {
    IMPORTED,
    THERE_ALREADY,
    LEFT_OUT,
    FAILED
  }

  private static final ObjectMapper JSON = new ObjectMapper();

  /** The number of records that are kept for each reason, so that no reason hides another. */
  private static final int MAX_NAMED = 200;

  /** In code points. */
  private static final int MAX_LINE = 1_000;

  /** The query and the user information of a URL can hold a token. */
  private static final Pattern URL =
      Pattern.compile("(https?://)(?:[^\\s/?#@]*+@)?+([^\\s?#]*+)(?:[?#][^\\s)]*+)?+");

  private static final String FAILED = "failed";

  private final Map<Kind, Map<End, Long>> counts = new EnumMap<>(Kind.class);
  private final Map<LeftOut, Long> reasons = new EnumMap<>(LeftOut.class);
  private final Map<String, List<String>> named = new LinkedHashMap<>();
  private final List<String> notes = new ArrayList<>();
  private final Consumer<String> skipped;
  private long unnamed;

  /**
   * @param skipped receives a line for every record that is skipped or fails
   */
  Report(Consumer<String> skipped) {
    this.skipped = skipped;
  }

  void add(Kind kind, End end) {
    add(kind, end, 1);
  }

  void add(Kind kind, End end, long count) {
    counts.computeIfAbsent(kind, any -> new EnumMap<>(End.class)).merge(end, count, Long::sum);
  }

  void leftOut(Kind kind, LeftOut reason, String place) {
    add(kind, End.LEFT_OUT);
    reasons.merge(reason, 1L, Long::sum);
    name(reason.name(), printable(place) + " " + reason);
  }

  /** Names a record that is imported, but not as it was. */
  void changed(LeftOut reason, String place) {
    name(reason.name(), printable(place) + " " + reason);
  }

  /** Recounts a record that was counted as imported but then failed. */
  void failed(Kind kind, String place, String why) {
    add(kind, End.IMPORTED, -1);
    add(kind, End.FAILED);
    name(FAILED, printable(place) + ": " + printable(why));
  }

  /** Reports a decision that the administrator should review, such as a deactivated guest. */
  void note(String sentence) {
    notes.add(printable(sentence));
  }

  private void name(String group, String line) {
    skipped.accept(line);
    List<String> lines = named.computeIfAbsent(group, _ -> new ArrayList<>());
    if (lines.size() < MAX_NAMED) {
      lines.add(line);
    } else {
      unnamed++;
    }
  }

  /** Returns text from the export as one short line without secrets or control characters. */
  private static String printable(String text) {
    String line = Usernames.cut(text, MAX_LINE).replaceAll("[\\p{Cc}\\p{Cs}]", " ");
    return URL.matcher(line).replaceAll("$1$2");
  }

  /** Returns the first skipped record of each reason, for an error message. */
  String examples() {
    return named.values().stream()
        .map(lines -> " Skipped: " + lines.getFirst() + ".")
        .collect(Collectors.joining());
  }

  public List<String> notes() {
    return List.copyOf(notes);
  }

  public long count(Kind kind, End end) {
    return counts.getOrDefault(kind, Map.of()).getOrDefault(end, 0L);
  }

  /** Returns the total number of records of a kind in the export. */
  public long read(Kind kind) {
    return Arrays.stream(End.values()).mapToLong(end -> count(kind, end)).sum();
  }

  public Map<LeftOut, Long> reasons() {
    return Map.copyOf(reasons);
  }

  /** Returns true if no record failed. */
  public boolean isWhole() {
    return Arrays.stream(Kind.values()).allMatch(kind -> count(kind, End.FAILED) == 0);
  }

  /** Returns a human-readable table. The number read is the sum of the other columns. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%-10s %10s %10s %14s %10s %8s"
            .formatted("", "read", "imported", "there already", "left out", "failed"));
    for (Kind kind : Kind.values()) {
      lines.add(
          "%-10s %,10d %,10d %,14d %,10d %,8d"
              .formatted(
                  kind.name().toLowerCase(Locale.ROOT),
                  read(kind),
                  count(kind, End.IMPORTED),
                  count(kind, End.THERE_ALREADY),
                  count(kind, End.LEFT_OUT),
                  count(kind, End.FAILED)));
    }
    return lines;
  }

  /** Returns the notes, then the first skipped records of each reason. */
  public List<String> named() {
    List<String> lines = new ArrayList<>(notes);
    named.values().forEach(lines::addAll);
    if (unnamed > 0) {
      lines.add(
          "%,d more records were skipped. The import command lists them all.".formatted(unnamed));
    }
    return lines;
  }

  /** Returns the counts and the first skipped records as JSON, for the web app. */
  public String json() {
    Map<String, Object> counted = new LinkedHashMap<>();
    for (Kind kind : Kind.values()) {
      Map<String, Long> ends = new LinkedHashMap<>();
      ends.put("read", read(kind));
      for (End end : End.values()) {
        ends.put(end.name().toLowerCase(Locale.ROOT), count(kind, end));
      }
      counted.put(kind.name().toLowerCase(Locale.ROOT), ends);
    }
    try {
      return JSON.writeValueAsString(Map.of("counted", counted, "named", named()));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }
}
