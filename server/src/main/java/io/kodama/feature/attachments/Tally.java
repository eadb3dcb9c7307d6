package io.kodama.feature.attachments;

import io.kodama.feature.attachments.FileFigureStore.Figures;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.runtime.PeriodicTask;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Periodically aggregates storage usage and exposes it as metrics. Several instances can run
 * concurrently.
 */
public final class Tally implements AutoCloseable {

  private static final Duration PERIOD = Duration.ofSeconds(5);

  private final FileFigureStore figures;
  private final Supplier<TeamConfig> rules;
  private final PeriodicTask task = new PeriodicTask("file-tally", PERIOD, this::addUp);
  private volatile @Nullable Figures all;
  private volatile long quota;

  /**
   * @param rules supplies the current server settings
   */
  public Tally(FileFigureStore figures, Supplier<TeamConfig> rules) {
    this.figures = figures;
    this.rules = rules;
  }

  public void start(Metrics metrics) {
    metrics.files(
        this,
        tally -> tally.all == null ? Double.NaN : tally.all.files(),
        tally -> tally.all == null ? Double.NaN : tally.all.bytes(),
        tally -> tally.quota);
    task.start();
  }

  private void addUp() {
    figures.addUp();
    quota = rules.get().fileQuota();
    all = figures.all();
  }

  @Override
  public void close() {
    task.close();
  }
}
