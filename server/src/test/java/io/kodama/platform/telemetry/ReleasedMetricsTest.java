package io.kodama.platform.telemetry;

import io.kodama.releases.CompatibilityList;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that every metric of every release keeps its name, type and labels. */
class ReleasedMetricsTest {

  private static final Pattern LABEL = Pattern.compile("([a-z_]+)=\"([^\"]*)\"");

  /** JVM metrics that appear only after their first event. */
  private static final Pattern LAZY_METRICS = Pattern.compile("jvm_gc_(pause|concurrent).*");

  @Test
  void shouldKeepAllReleasedMetrics() {
    CompatibilityList.assertCompatible(
        "metrics.txt", read(AllMetrics.scrape()), CompatibilityList.SAME_LINES);
  }

  /**
   * Maps each metric name to its type and labels. The labels of Kodama's metrics include their
   * values, which come from enums.
   */
  private static SortedMap<String, List<String>> read(String scrape) {
    SortedMap<String, TreeSet<String>> found = new TreeMap<>();
    String family = "";
    for (String line : scrape.lines().toList()) {
      if (line.startsWith("# TYPE ")) {
        String[] words = line.split(" ", 4);
        family = words[2];
        found.computeIfAbsent(family, name -> new TreeSet<>()).add(words[3]);
      } else if (!line.startsWith("#")) {
        TreeSet<String> lines = found.computeIfAbsent(family, name -> new TreeSet<>());
        boolean hasEnumLabels =
            family.startsWith("kodama_") && !family.equals("kodama_job_failures_total");
        LABEL
            .matcher(line)
            .results()
            .filter(label -> !label.group(1).equals("le"))
            .forEach(label -> lines.add(hasEnumLabels ? label.group() : label.group(1)));
      }
    }
    SortedMap<String, List<String>> metrics = new TreeMap<>();
    found.forEach(
        (name, lines) -> {
          if (!LAZY_METRICS.matcher(name).matches()) {
            metrics.put(name, new ArrayList<>(lines));
          }
        });
    return metrics;
  }
}
