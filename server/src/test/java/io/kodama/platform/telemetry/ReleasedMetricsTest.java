package io.kodama.platform.telemetry;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.kodama.feature.notifications.PushStage;
import io.kodama.model.PushKind;
import io.kodama.releases.CompatibilityList;
import java.lang.reflect.Field;
import java.nio.file.Path;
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
  private static final Pattern LAZY_METRICS = Pattern.compile("jvm_gc_(pause|concurrent).*");

  private enum ConsumerName {
    PUSH,
    SEARCH
  }

  @Test
  void shouldKeepAllReleasedMetrics() throws IllegalAccessException {
    try (Metrics metrics = new Metrics()) {
      metrics.registerIngestWindow(this, any -> 0, any -> 0);
      metrics.registerIngestQueue(this, any -> 0, any -> 0);
      metrics.registerIngestFrames(this, any -> 0);
      metrics.registerConnections(this, any -> 0, any -> 0, any -> 0, any -> 0);
      metrics.registerPartitions(this, any -> 0);
      Arrays.stream(ConsumerName.values())
          .forEach(name -> metrics.registerConsumerLag(name, this, any -> 0));
      declaredMeters().forEach(meter -> expose(metrics, meter));
      Arrays.stream(PushStage.values()).forEach(hop -> hop.record(metrics, PushKind.WEBPUSH, 1));

      CompatibilityList.assertCompatible(
          "metrics.txt", read(metrics.scrape()), CompatibilityList.SAME_LINES);
    }
  }

  /** Returns the {@link Meter} constants of all server classes. */
  private static List<Meter> declaredMeters() throws IllegalAccessException {
    List<Meter> meters = new ArrayList<>();
    for (JavaClass type : new ClassFileImporter().importPath(Path.of("target", "classes"))) {
      for (JavaField field : type.getFields()) {
        if (field.getRawType().isAssignableTo(Meter.class)) {
          Field constant = field.reflect();
          constant.setAccessible(true);
          meters.add((Meter) constant.get(null));
        }
      }
    }
    return meters;
  }

  private static void expose(Metrics metrics, Meter meter) {
    switch (meter) {
      case Meter.Gauge gauge -> metrics.register(gauge, () -> 0);
      case Meter.Histogram histogram -> metrics.register(histogram);
      case Meter.Counters counters -> metrics.register(counters);
      case Meter.Timers timers ->
          Arrays.stream(timers.values().getEnumConstants())
              .forEach(label -> metrics.record(timers, label, Duration.ZERO));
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
        boolean isKodamaMetric = family.startsWith("kodama_");
        LABEL
            .matcher(line)
            .results()
            .filter(label -> !label.group(1).equals("le"))
            .forEach(label -> lines.add(isKodamaMetric ? label.group() : label.group(1)));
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
