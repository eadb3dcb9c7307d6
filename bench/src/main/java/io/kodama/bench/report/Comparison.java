package io.kodama.bench.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Compares two results on every metric of the first. */
public record Comparison(Result before, Result after) {

  /** Returns the comparison as a plain text table. */
  public String text() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("", "A", "B", "B/A", ""));
    for (Figure a : before.figures()) {
      Optional<Figure> b = after.figure(a.name());
      rows.add(
          List.of(
              a.label(),
              a.text(),
              b.map(Figure::text).orElse("–"),
              b.map(f -> Numbers.text(f.value() / a.value())).orElse(""),
              b.map(f -> verdict(a, f)).orElse("")));
    }
    rows.add(List.of("reconciled", yes(before), yes(after), "", ""));
    rows.add(
        List.of(
            "load before",
            Numbers.text(before.machine().loadBefore()),
            Numbers.text(after.machine().loadBefore()),
            "",
            before.machine().quiet() && after.machine().quiet() ? "" : "not a quiet machine"));
    int[] widths = new int[5];
    rows.forEach(
        row -> {
          for (int i = 0; i < widths.length; i++) {
            widths[i] = Math.max(widths[i], row.get(i).length());
          }
        });
    StringBuilder text = new StringBuilder();
    text.append("A: ").append(name(before)).append("\nB: ").append(name(after)).append('\n');
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < widths.length; i++) {
        String pad = " ".repeat(widths[i] - row.get(i).length());
        boolean text1 = i == 0 || i == 4;
        line.append(text1 ? row.get(i) + pad : pad + row.get(i)).append("  ");
      }
      text.append(line.toString().stripTrailing()).append('\n');
    }
    return text.toString();
  }

  private static String name(Result result) {
    return "%s %s, commit %s, %s"
        .formatted(
            result.scenario(), result.target(), result.machine().commit(), result.startedAt());
  }

  private static String yes(Result result) {
    return result.held() ? "yes" : "NO";
  }

  private static String verdict(Figure a, Figure b) {
    if (a.value() == b.value()) {
      return "";
    }
    return b.value() > a.value() == a.higherIsBetter() ? "better" : "worse";
  }
}
