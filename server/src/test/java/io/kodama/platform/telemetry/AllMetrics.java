package io.kodama.platform.telemetry;

import io.kodama.docs.ServerConstants;
import io.kodama.feature.notifications.PushStage;
import io.kodama.model.PushKind;
import java.time.Duration;
import java.util.Arrays;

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
  static synchronized String scrape() {
    if (scrape == null) {
      scrape = registerAndScrape();
    }
    return scrape;
  }

  private static String registerAndScrape() {
    try (Metrics metrics = new Metrics()) {
      metrics.registerIngestWindow(AllMetrics.class, any -> 0, any -> 0);
      metrics.registerIngestQueue(AllMetrics.class, any -> 0, any -> 0);
      metrics.registerIngestFrames(AllMetrics.class, any -> 0);
      metrics.registerConnections(AllMetrics.class, any -> 0, any -> 0, any -> 0, any -> 0);
      metrics.registerPartitions(AllMetrics.class, any -> 0);
      Arrays.stream(ConsumerName.values())
          .forEach(name -> metrics.registerConsumerLag(name, AllMetrics.class, any -> 0));
      metrics.registerJobFailures("NAME");
      ServerConstants.ofType(Meter.class).forEach(meter -> expose(metrics, meter));
      Arrays.stream(PushStage.values()).forEach(hop -> hop.record(metrics, PushKind.WEBPUSH, 1));

      return metrics.scrape();
    }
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
