package io.kodama.bench.scenario;

import io.kodama.bench.report.ResultMetric;
import io.kodama.bench.slack.PostMessageLoad;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Measures how fast one bot can post to one room through the Slack-compatible API. */
public final class SlackScenario implements Scenario {

  private static final int DEFAULT_CONNECTIONS = 16;
  private static final int DEFAULT_SECONDS = 10;

  @Override
  public ScenarioResult run(ScenarioContext run) {
    int connections = run.options().users().orElse(DEFAULT_CONNECTIONS);
    int seconds = run.options().seconds().orElse(DEFAULT_SECONDS);
    Duration warmUp = Duration.ofSeconds(run.warmUpSeconds(seconds));
    PostMessageLoad load;
    try {
      load = new PostMessageLoad(run.target(), run.options().contentChars());
    } catch (IOException e) {
      throw new ScenarioException("Could not set up the bot: " + e.getMessage());
    }
    run.reportProgress("warming up");
    load.run(connections, warmUp);
    List<ResultMetric> metrics = new ArrayList<>();
    run.reportProgress("posting on %,d connections".formatted(connections));
    metrics.addAll(metrics("concurrent", load.run(connections, Duration.ofSeconds(seconds))));
    run.reportProgress("posting on one connection");
    metrics.addAll(metrics("sequential", load.run(1, Duration.ofSeconds(seconds))));
    run.reportProgress("reading the whole history");
    return new ScenarioResult(
        metrics,
        List.of(),
        List.of(),
        load.reconcile(),
        List.of(),
        List.of("Warm-up: %d s. Concurrent calls: %d.".formatted(warmUp.toSeconds(), connections)));
  }

  private static List<ResultMetric> metrics(String name, PostMessageLoad.Result result) {
    double p50 = result.latencies().getValueAtPercentile(50) / 1000.0;
    double p99 = result.latencies().getValueAtPercentile(99) / 1000.0;
    return List.of(
        ResultMetric.maximized(name + "_rate", name, result.messagesPerSecond(), "messages/s"),
        ResultMetric.minimized(name + "_p50", name + " p50", p50, "ms"),
        ResultMetric.minimized(name + "_p99", name + " p99", p99, "ms"));
  }

  @Override
  public List<String> methodNotes() {
    return List.of(
        "Each connection sends its next request after the previous response (closed model).",
        "Latency is measured from a request to its response, which follows the commit.",
        "The room has no other members, and the bot receives no events.");
  }
}
