package io.kodama.feature.importexport.exports;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Counts and names what an export cannot contain. Not thread-safe. */
final class ExportOmissions {

  /** The number of distinct items that are named for each reason. */
  private static final int MAX_NAMED = 100;

  enum Reason {
    FILE_MISSING("Files omitted because their content is missing from the file store"),
    FILE_BLOCKED("Files omitted because they did not pass the virus scan"),
    SCHEDULED("Scheduled messages whose files, forward or buttons are omitted"),
    REACTION("Reactions omitted because Mattermost has no name for them"),
    EMOJI("Custom emoji omitted because Mattermost does not accept their names"),
    USERNAME("Usernames replaced because Mattermost does not accept them"),
    EMAIL(
        "Email addresses replaced because Mattermost does not accept them or they are duplicates"),
    TRUNCATED("Messages truncated to the maximum length in Mattermost");

    private final String text;

    Reason(String text) {
      this.text = text;
    }
  }

  private final Map<Reason, Long> counts = new EnumMap<>(Reason.class);
  private final Map<Reason, Set<String>> names = new EnumMap<>(Reason.class);

  private final List<String> general;

  /**
   * @param general the lines that do not depend on the data
   */
  ExportOmissions(List<String> general) {
    this.general = general;
  }

  void add(Reason reason, String name) {
    counts.merge(reason, 1L, Long::sum);
    Set<String> named = names.computeIfAbsent(reason, _ -> new LinkedHashSet<>());
    if (named.size() < MAX_NAMED) {
      named.add(name);
    }
  }

  /** Returns one line for each reason, followed by the indented names. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    counts.forEach(
        (reason, count) -> {
          lines.add("%s: %,d".formatted(reason.text, count));
          names.getOrDefault(reason, Set.of()).forEach(name -> lines.add("  " + name));
        });
    lines.addAll(general);
    return lines;
  }
}
