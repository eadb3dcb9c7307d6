package io.kodama.feature.importexport.imports;

import static io.kodama.feature.importexport.imports.ReportText.printable;

import io.kodama.core.rest.ApiJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The outcome of every record in an export. Any thread may add to it, but read it only after the
 * import.
 */
public final class ImportReport {

  /** The kinds of records that are counted. */
  public enum Kind {
    PEOPLE,
    /** The guests among {@link #PEOPLE}. */
    GUESTS,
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
  public enum Result {
    IMPORTED,
    THERE_ALREADY,
    LEFT_OUT,
    FAILED
  }

  /** The number of records that are kept for each reason, so that no reason hides another. */
  private static final int MAX_DETAILS_PER_REASON = 200;

  /** The number of users in the JSON report. */
  private static final int MAX_USERS = 10_000;

  private static final String FAILED = "failed";

  private final Map<Kind, Map<Result, Long>> counts = new EnumMap<>(Kind.class);
  private final Map<SkipReason, Long> reasons = new EnumMap<>(SkipReason.class);
  private final Map<String, List<String>> details = new LinkedHashMap<>();
  private final List<String> notes = new ArrayList<>();
  private final List<UserMatch> users = new ArrayList<>();
  private final Consumer<String> skipped;
  private long omittedDetails;

  /**
   * @param skipped receives a line for every record that is skipped or fails
   */
  ImportReport(Consumer<String> skipped) {
    this.skipped = skipped;
  }

  void add(Kind kind, Result result) {
    add(kind, result, 1);
  }

  synchronized void add(Kind kind, Result result, long count) {
    counts
        .computeIfAbsent(kind, any -> new EnumMap<>(Result.class))
        .merge(result, count, Long::sum);
  }

  synchronized void skipped(Kind kind, SkipReason reason, String location) {
    add(kind, Result.LEFT_OUT);
    reasons.merge(reason, 1L, Long::sum);
    addDetail(reason.name(), printable(location) + " " + reason);
  }

  /** Names a record that is imported, but not as it was. */
  void changed(SkipReason reason, String location) {
    addDetail(reason.name(), printable(location) + " " + reason);
  }

  /** Recounts a record that was counted as imported but then failed. */
  void failed(Kind kind, String location, String reason) {
    add(kind, Result.IMPORTED, -1);
    add(kind, Result.FAILED);
    addDetail(FAILED, printable(location) + ": " + printable(reason));
  }

  /** Reports a decision that the administrator should review, such as a changed username. */
  synchronized void note(String sentence) {
    notes.add(printable(sentence));
  }

  private synchronized void addDetail(String group, String line) {
    skipped.accept(line);
    List<String> lines = details.computeIfAbsent(group, _ -> new ArrayList<>());
    if (lines.size() < MAX_DETAILS_PER_REASON) {
      lines.add(line);
    } else {
      omittedDetails++;
    }
  }

  /** Returns the first skipped record of each reason, for an error message. */
  String examples() {
    return details.values().stream()
        .map(lines -> " Skipped: " + lines.getFirst() + ".")
        .collect(Collectors.joining());
  }

  void users(List<UserMatch> matches) {
    users.addAll(matches);
  }

  public List<UserMatch> users() {
    return List.copyOf(users);
  }

  /** Returns a question for each user who may already have an account. */
  public List<String> questions() {
    return users.stream().filter(UserMatch::isUndecided).map(UserMatch::question).toList();
  }

  /** Returns the number of imported users who cannot sign in yet. */
  public long countWithoutPassword() {
    return users.stream().filter(UserMatch::needsPassword).count();
  }

  public List<String> notes() {
    return List.copyOf(notes);
  }

  public long count(Kind kind, Result result) {
    return counts.getOrDefault(kind, Map.of()).getOrDefault(result, 0L);
  }

  /** Returns the total number of records of a kind in the export. */
  public long total(Kind kind) {
    return Arrays.stream(Result.values()).mapToLong(result -> count(kind, result)).sum();
  }

  /** Returns true if no record failed. */
  public boolean isComplete() {
    return Arrays.stream(Kind.values()).allMatch(kind -> count(kind, Result.FAILED) == 0);
  }

  /** Returns a human-readable table. The number read is the sum of the other columns. */
  public List<String> toTable() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%-10s %10s %10s %14s %10s %8s"
            .formatted("", "read", "imported", "existing", "skipped", "failed"));
    for (Kind kind : Kind.values()) {
      lines.add(
          "%-10s %,10d %,10d %,14d %,10d %,8d"
              .formatted(
                  kind.name().toLowerCase(Locale.ROOT),
                  total(kind),
                  count(kind, Result.IMPORTED),
                  count(kind, Result.THERE_ALREADY),
                  count(kind, Result.LEFT_OUT),
                  count(kind, Result.FAILED)));
    }
    return lines;
  }

  /** Returns the notes, then the first skipped records of each reason. */
  public List<String> details() {
    List<String> lines = new ArrayList<>(notes);
    details.values().forEach(lines::addAll);
    if (omittedDetails > 0) {
      lines.add(
          "%,d more records were skipped. The import command lists them all."
              .formatted(omittedDetails));
    }
    return lines;
  }

  /** Returns the counts, the first skipped records and the users as JSON, for the web app. */
  public String toJson() {
    Map<String, Object> counted = new LinkedHashMap<>();
    for (Kind kind : Kind.values()) {
      Map<String, Long> results = new LinkedHashMap<>();
      results.put("read", total(kind));
      for (Result result : Result.values()) {
        results.put(result.name().toLowerCase(Locale.ROOT), count(kind, result));
      }
      counted.put(kind.name().toLowerCase(Locale.ROOT), results);
    }
    List<UserMatch.View> people =
        users.stream()
            .filter(match -> match.user().isPerson())
            .sorted(
                Comparator.comparing(UserMatch::isUndecided)
                    .thenComparing(UserMatch::needsPassword)
                    .reversed())
            .limit(MAX_USERS)
            .map(UserMatch::toView)
            .toList();
    return new String(
        ApiJson.write(
            Map.of("counted", counted, "named", details(), "notes", notes, "users", people)),
        StandardCharsets.UTF_8);
  }
}
