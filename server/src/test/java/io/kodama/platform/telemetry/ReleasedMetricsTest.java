package io.kodama.platform.telemetry;

import io.kodama.platform.telemetry.Metrics.AskedRemote;
import io.kodama.platform.telemetry.Metrics.PushHop;
import io.kodama.releases.ReleaseList;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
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
  private static final Pattern LATER = Pattern.compile("jvm_gc_(pause|concurrent).*");

  private enum Kind {
    WEBPUSH
  }

  private enum Follower {
    PUSH,
    SEARCH
  }

  @Test
  void shouldStillMeasureEverything() {
    try (Metrics metrics = new Metrics()) {
      metrics.standbyLag(this, any -> 0);
      metrics.ingestWindow(this, any -> 0, any -> 0);
      metrics.ingestQueue(this, any -> 0, any -> 0);
      metrics.ingestFrames(this, any -> 0);
      metrics.connections(this, any -> 0, any -> 0, any -> 0, any -> 0);
      metrics.partitions(this, any -> 0);
      metrics.fileStore();
      Arrays.stream(Follower.values()).forEach(name -> metrics.follower(name, this, any -> 0));
      metrics.files(this, any -> 0, any -> 0, any -> 0);
      metrics.searchIndex(this, any -> 0, any -> 0);
      metrics.retention(this, any -> 0);
      metrics.disk(this, any -> 0, any -> 0);
      metrics.backup(this, any -> 0);
      metrics.certificate(this, any -> 0);
      Arrays.stream(AskedRemote.values()).forEach(call -> metrics.asked(call, Duration.ZERO));
      Arrays.stream(PushHop.values()).forEach(hop -> metrics.push(hop, Kind.WEBPUSH));

      ReleaseList.assertKept("metrics.txt", read(metrics.scrape()), ReleaseList.SAME_LINES);
    }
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
        boolean ours = family.startsWith("kodama_");
        LABEL
            .matcher(line)
            .results()
            .filter(label -> !label.group(1).equals("le"))
            .forEach(label -> lines.add(ours ? label.group() : label.group(1)));
      }
    }
    SortedMap<String, List<String>> metrics = new TreeMap<>();
    found.forEach(
        (name, lines) -> {
          if (!LATER.matcher(name).matches()) {
            metrics.put(name, new ArrayList<>(lines));
          }
        });
    return metrics;
  }
}
