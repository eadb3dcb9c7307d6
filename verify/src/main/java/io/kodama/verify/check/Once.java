package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.History;
import io.kodama.verify.history.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that every message in the history was sent by a client, appears once regardless of
 * retries, and has a unique {@code message_id}.
 */
final class Once implements Promise {

  private final Findings findings = new Findings("Once");
  private final Facts facts;
  private final History history;

  Once(Facts facts, History history) {
    this.facts = facts;
    this.history = history;
  }

  @Override
  public void see(Event event, long line) {}

  @Override
  public Verdict verdict() {
    Map<Long, Row> seen = new HashMap<>();
    List<Row> all = new ArrayList<>();
    history
        .rooms()
        .forEach(
            (room, rows) -> {
              for (Row row : rows) {
                findings.checked();
                all.add(row);
                check(room, row, seen.putIfAbsent(row.n(), row));
              }
            });
    all.sort(Comparator.comparingLong(Row::id));
    for (int i = 1; i < all.size(); i++) {
      if (all.get(i).id() == all.get(i - 1).id() && all.get(i).n() != all.get(i - 1).n()) {
        findings.broken(
            "two messages have the id " + all.get(i).id(),
            List.of(),
            List.of(all.get(i - 1), all.get(i)));
      }
    }
    return findings.verdict();
  }

  private void check(int room, Row row, @org.jspecify.annotations.Nullable Row before) {
    if (!facts.wasSent(row.n())) {
      findings.broken(
          "room %d holds a message that nobody sent".formatted(room), List.of(), List.of(row));
    } else if (before != null) {
      findings.broken(
          "message %d is in the history twice".formatted(row.n()),
          List.of(facts.sendLine(row.n())),
          List.of(before, row));
    }
  }
}
