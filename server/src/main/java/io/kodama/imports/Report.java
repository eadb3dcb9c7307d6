package io.kodama.imports;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.imports.Source.LeftOut;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What became of everything that an export has. One thread. */
public final class Report {

  /** What is counted. */
  public enum Kind {
    PEOPLE,
    ROOMS,
    MESSAGES,
    FILES,
    /** The team's own. */
    EMOJI,
    /** Of messages that came now or before. */
    REPLIES,
    REACTIONS,
    EDITED,
    PINNED,
    /** Records of no other kind, such as unknown files and lines. */
    OTHER
  }

  /** Of the first five, where each ended. */
  public enum End {
    IMPORTED,
    THERE_ALREADY,
    LEFT_OUT,
    FAILED
  }

  private static final ObjectMapper JSON = new ObjectMapper();

  /** So many are named in the page. */
  private static final int SHOWN = 200;

  /** So many are named one by one. */
  private static final int MOST_NAMED = 1_000;

  private final Map<Kind, Map<End, Long>> counts = new EnumMap<>(Kind.class);
  private final Map<LeftOut, Long> reasons = new EnumMap<>(LeftOut.class);
  private final List<String> named = new ArrayList<>();

  void add(Kind kind, End end) {
    add(kind, end, 1);
  }

  void add(Kind kind, End end, long count) {
    counts.computeIfAbsent(kind, any -> new EnumMap<>(End.class)).merge(end, count, Long::sum);
  }

  void leftOut(Kind kind, LeftOut reason, String place) {
    add(kind, End.LEFT_OUT);
    reasons.merge(reason, 1L, Long::sum);
    name(place + " " + reason);
  }

  /** What was to come and did not. */
  void failed(Kind kind, String place, String why) {
    add(kind, End.IMPORTED, -1);
    add(kind, End.FAILED);
    name(place + ": " + why);
  }

  private void name(String sentence) {
    if (named.size() < MOST_NAMED) {
      named.add(sentence);
    }
  }

  public long count(Kind kind, End end) {
    return counts.getOrDefault(kind, Map.of()).getOrDefault(end, 0L);
  }

  /** All of a kind that the export has. */
  public long read(Kind kind) {
    return Arrays.stream(End.values()).mapToLong(end -> count(kind, end)).sum();
  }

  public Map<LeftOut, Long> reasons() {
    return Map.copyOf(reasons);
  }

  /** Whether everything that could come is there. */
  public boolean isWhole() {
    return Arrays.stream(Kind.values()).allMatch(kind -> count(kind, End.FAILED) == 0);
  }

  /** For people: what was read is what came, was there, was left out and failed, together. */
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

  /** Each that was left out or failed, with its place and why; the first thousand. */
  public List<String> named() {
    return List.copyOf(named);
  }

  /** For the page: what became of how many, and the first that did not come. */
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
      return JSON.writeValueAsString(
          Map.of("counted", counted, "named", named.subList(0, Math.min(named.size(), SHOWN))));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }
}
