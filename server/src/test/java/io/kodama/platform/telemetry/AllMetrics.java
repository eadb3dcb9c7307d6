package io.kodama.platform.telemetry;

import io.kodama.feature.notifications.PushStage;
import io.kodama.model.PushKind;
import java.lang.reflect.Field;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.platform.commons.support.ReflectionSupport;

/** A scrape of a registry that has every metric of the server. */
final class AllMetrics {

  private static String scrape;

  private enum ConsumerName {
    PUSH,
    SEARCH
  }

  private AllMetrics() {}

  /**
   * Returns the scrape in the Prometheus text format. It is cached, because it reads every class.
   */
  static synchronized String scrape() throws IllegalAccessException {
    if (scrape == null) {
      scrape = registerAndScrape();
    }
    return scrape;
  }

  private static String registerAndScrape() throws IllegalAccessException {
    try (Metrics metrics = new Metrics()) {
      metrics.registerIngestWindow(AllMetrics.class, any -> 0, any -> 0);
      metrics.registerIngestQueue(AllMetrics.class, any -> 0, any -> 0);
      metrics.registerIngestFrames(AllMetrics.class, any -> 0);
      metrics.registerConnections(AllMetrics.class, any -> 0, any -> 0, any -> 0, any -> 0);
      metrics.registerPartitions(AllMetrics.class, any -> 0);
      Arrays.stream(ConsumerName.values())
          .forEach(name -> metrics.registerConsumerLag(name, AllMetrics.class, any -> 0));
      metrics.registerJobFailures("NAME");
      declaredMeters().forEach(meter -> expose(metrics, meter));
      Arrays.stream(PushStage.values()).forEach(hop -> hop.record(metrics, PushKind.WEBPUSH, 1));

      return metrics.scrape();
    }
  }

  /** Returns the {@link Meter} constants of all server classes. */
  private static List<Meter> declaredMeters() throws IllegalAccessException {
    List<Meter> meters = new ArrayList<>();
    URI classes = Path.of("target", "classes").toUri();
    for (Class<?> type :
        ReflectionSupport.findAllClassesInClasspathRoot(classes, _ -> true, _ -> true)) {
      for (Field field : type.getDeclaredFields()) {
        if (Meter.class.isAssignableFrom(field.getType())) {
          field.setAccessible(true);
          meters.add((Meter) field.get(null));
        }
      }
    }
    return meters;
  }

  private static void expose(Metrics metrics, Meter meter) {
    switch (meter) {
      case Meter.Gauge gauge -> metrics.register(gauge, () -> 0);
      case Meter.Gauges gauges -> metrics.register(gauges, "NAME", () -> 0);
      case Meter.Histogram histogram -> metrics.register(histogram);
      case Meter.Counters counters -> metrics.register(counters);
      case Meter.Timers timers ->
          Arrays.stream(timers.values().getEnumConstants())
              .forEach(label -> metrics.record(timers, label, Duration.ZERO));
    }
  }
}
