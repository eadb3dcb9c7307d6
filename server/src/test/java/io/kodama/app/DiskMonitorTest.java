package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.kodama.platform.http.Readiness;
import io.kodama.platform.jobs.TestJobs;
import io.kodama.platform.runtime.DiskSpace;
import io.kodama.platform.telemetry.Metrics;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class DiskMonitorTest {

  private static final long MB = 1_000_000;

  private final Logger logger = (Logger) LoggerFactory.getLogger(DiskMonitor.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final Readiness readiness = new Readiness();
  private final Metrics metrics = new Metrics();
  private volatile DiskSpace disk = new DiskSpace(500 * MB, 1000 * MB);
  private final DiskMonitor monitor = new DiskMonitor(Path.of("/srv/kodama"), () -> disk);

  @BeforeEach
  void attachAppender() {
    log.start();
    logger.addAppender(log);
  }

  @AfterEach
  void close() {

    metrics.close();
    logger.detachAppender(log);
  }

  @Test
  void shouldWarnOnceBelowTenPercentFreeAndLogRecovery() {
    assertThat(logLinesAfter(101, 99, 98, 101, 110))
        .containsExactly("WARN nearly full (99 MB free)");
    assertThat(logLinesAfter(121, 105))
        .containsExactly("INFO has enough free space again (121 MB free)");
  }

  @Test
  void shouldFailReadinessWhileDiskIsFull() {
    monitor.start(metrics, readiness, TestJobs.manual(metrics, InstantSource.system()));
    assertThat(readiness.failing()).isEmpty();

    assertThat(logLinesAfter(10, 0, 20)).containsExactly("ERROR full (10 MB free)");
    assertThat(readiness.failing()).containsExactly("disk");
    assertThat(metrics.scrape())
        .contains("kodama_disk_free_bytes 2.0E7", "kodama_disk_total_bytes 1.0E9");

    assertThat(logLinesAfter(40)).containsExactly("WARN nearly full (40 MB free)");
    assertThat(readiness.failing()).isEmpty();
  }

  /** Sets the free space to each value in turn and returns the resulting log lines. */
  private List<String> logLinesAfter(long... megabytes) {
    log.list.clear();
    for (long free : megabytes) {
      disk = new DiskSpace(free * MB, 1000 * MB);
      monitor.poll();
    }
    return log.list.stream()
        .map(
            event ->
                event.getLevel()
                    + event
                        .getFormattedMessage()
                        .replaceFirst("The disk of /srv/kodama( is)?", "")
                        .replaceFirst("\\. .*", ""))
        .toList();
  }
}
