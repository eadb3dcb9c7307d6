package io.kodama.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class BackgroundJobTest {

  private final List<String> counted = new CopyOnWriteArrayList<>();

  private <T> T counted(Supplier<T> startup) {
    return BackgroundJob.countedBy(job -> () -> counted.add(job), startup::get);
  }

  private static void fail() {
    throw new IllegalStateException("broken");
  }

  @Test
  void shouldCountEveryFailureAndWarnOncePerMinute() {
    AtomicLong nanos = new AtomicLong();
    BackgroundJob job =
        counted(() -> new BackgroundJob("flapping job", new LogThrottle(nanos::get)));
    Logger logger = (Logger) LoggerFactory.getLogger(BackgroundJob.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.addAppender(log);
    try {
      for (int i = 0; i < 3; i++) {
        job.run(BackgroundJobTest::fail);
        job.run(() -> {});
      }
      nanos.addAndGet(Duration.ofMinutes(1).toNanos());
      job.run(BackgroundJobTest::fail);
    } finally {
      logger.detachAppender(log);
    }

    assertThat(counted).isEqualTo(Collections.nCopies(4, "flapping-job"));
    assertThat(List.copyOf(log.list))
        .filteredOn(event -> event.getFormattedMessage().contains("flapping-job"))
        .allSatisfy(
            event -> {
              assertThat(event.getLevel()).isEqualTo(Level.WARN);
              assertThat(event.getThrowableProxy().getMessage()).isEqualTo("broken");
            })
        .extracting(ILoggingEvent::getFormattedMessage)
        .containsExactly(
            "Background job flapping-job failed; failures since its last warning: 1",
            "Background job flapping-job failed; failures since its last warning: 3");
  }

  @Test
  void shouldCountTheFailuresOfAJobThatAnotherJobCreates() {
    BackgroundJob parent = counted(() -> new BackgroundJob("parent"));

    parent.run(() -> new BackgroundJob("child").run(BackgroundJobTest::fail));

    assertThat(counted).containsExactly("child");
  }
}
