package io.kodama.platform.telemetry;

import static java.util.stream.Collectors.joining;

import io.kodama.docs.GeneratedPage;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that docs/reference/metrics.md matches the metrics that the server exposes. */
class MetricsReferenceTest {

  private static final Pattern FAMILY =
      Pattern.compile("# HELP (kodama_\\w+) (.*)\n# TYPE \\1 (\\w+)\n([^#]*)");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

  @Test
  void shouldListEveryMetric() throws Exception {
    String rows =
        FAMILY
            .matcher(AllMetrics.scrape())
            .results()
            .map(
                family ->
                    "| `%s` | %s | %s | %s |\n"
                        .formatted(
                            family.group(1),
                            family.group(3),
                            GeneratedPage.cell(family.group(2)),
                            labels(family.group(4))))
            .sorted()
            .collect(joining());

    GeneratedPage.assertCurrent(
        "metrics.md", "\n| Metric | Type | Description | Labels |\n|---|---|---|---|\n" + rows);
  }

  private static String labels(String samples) {
    Map<String, Set<String>> values = new TreeMap<>();
    LABEL
        .matcher(samples)
        .results()
        .filter(label -> !label.group(1).equals("le"))
        .forEach(
            label ->
                values.computeIfAbsent(label.group(1), _ -> new TreeSet<>()).add(label.group(2)));
    return values.entrySet().stream()
        .map(label -> "`%s`: %s".formatted(label.getKey(), String.join(", ", label.getValue())))
        .collect(joining("; "));
  }
}
