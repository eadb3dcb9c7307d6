package io.kodama.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Compares archives with the {@code hold} and {@code archive} declarations of all tables. */
final class ArchiveCheck {
  private final ScenarioUser admin;
  private final MarkerSearch search;
  private final String marker;

  /** The words that preserved tables have had, by table. */
  private final Map<String, Set<String>> preserved = new TreeMap<>();

  ArchiveCheck(ScenarioUser admin, MarkerSearch search, String marker) {
    this.admin = admin;
    this.search = search;
    this.marker = marker;
  }

  /** Notes the marked words that holds must keep from now on. The audit log has its own export. */
  void recordPreservedWords() {
    List<String> marked = search.inTables(marker);
    assertThat(marked)
        .as("tables with user text, which cannot have `hold: none`")
        .doesNotContainAnyElementsOf(TableLifecycle.tables(table -> table.hold().is("none")));
    for (String table : TableLifecycle.tables(each -> each.hold().is("preserved"))) {
      if (marked.contains(table) && !table.equals("audit_log")) {
        String rows =
            table.equals("files")
                ? "seq IS NOT NULL OR file_id IN (SELECT unnest(file_ids) FROM scheduled_messages)"
                : "true";
        preserved
            .computeIfAbsent(table, _ -> new TreeSet<>())
            .addAll(search.words(marker, table, rows));
      }
    }
  }

  /** Asserts that these holds together have every recorded word, and returns their text. */
  String assertHeld(List<String> holds, String... exceptTables) throws IOException {
    List<String> contents = new ArrayList<>();
    for (String hold : holds) {
      contents.addAll(admin.download(hold + "/archive").values());
    }
    String text = String.join("\n", contents);
    assertThat(preserved.keySet())
        .filteredOn(table -> !preserved.get(table).stream().allMatch(text::contains))
        .as("tables with `hold: preserved` whose words the archives lack")
        .isSubsetOf(exceptTables);
    assertThat(preserved.get("files")).as("the content of files").allMatch(contents::contains);
    return text;
  }

  /** Asserts that each included table with rows of a user has its words in the declared files. */
  void assertPersonalArchive(String user) throws IOException {
    Map<String, String> archive = admin.download("/admin/users/" + user + "/archive");
    List<String> used = search.inTables(user);
    List<String> missing = new ArrayList<>();
    for (TableLifecycle table : TableLifecycle.all()) {
      if (table.archive().is("included") && used.contains(table.table())) {
        List<String> files = table.archive().files();
        files.stream()
            .filter(file -> archive.getOrDefault(file, "").matches("\\W*"))
            .forEach(file -> missing.add(table.table() + ": " + file));
        String text = files.stream().map(archive::get).collect(Collectors.joining());
        String rows =
            "t::text LIKE '%"
                + user
                + "%'"
                + (table.table().equals("files") ? " AND seq IS NOT NULL" : "");
        search.words(marker, table.table(), rows).stream()
            .filter(word -> !text.contains(word))
            .forEach(word -> missing.add(table.table() + ": " + word));
      }
    }
    assertThat(missing).as("declared as `archive: included`, but missing").isEmpty();
  }
}
