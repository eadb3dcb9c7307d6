package io.kodama.bench.scenario;

import io.kodama.bench.load.MessageLedger;
import io.kodama.bench.report.Chart.Point;
import io.kodama.bench.report.Chart.Series;
import io.kodama.bench.target.MetricsSnapshot;
import io.kodama.bench.target.ServerUnderTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Samples the server's queue lengths and the undelivered messages every 200 ms, on a dedicated
 * thread.
 */
final class QueueSampler implements AutoCloseable {

  static final Duration SAMPLE_INTERVAL = Duration.ofMillis(200);

  private record Sample(double seconds, double queue, double window, double missing) {}

  private final List<Sample> samples = new ArrayList<>();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final MetricsSnapshot initial;
  private final Thread thread;

  QueueSampler(ServerUnderTest target, MessageLedger ledger) {
    // The first scrape is slow, so it must precede the load.
    initial = target.scrape();
    samples.add(toSample(initial, 0, ledger));
    long start = System.nanoTime();
    thread = Thread.ofVirtual().start(() -> sample(target, ledger, start));
  }

  private void sample(ServerUnderTest target, MessageLedger ledger, long start) {
    try {
      boolean last;
      do {
        last = stopped.await(SAMPLE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        MetricsSnapshot scrape = target.scrape();
        samples.add(toSample(scrape, (System.nanoTime() - start) / 1e9, ledger));
      } while (!last);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Sample toSample(MetricsSnapshot scrape, double seconds, MessageLedger ledger) {
    return new Sample(
        seconds,
        scrape.unstoredMessagesSince(initial),
        scrape.value("kodama_ingest_window_drafts"),
        undeliveredMessages(ledger));
  }

  /** A message that has reached half of its room counts as half a message. */
  private static double undeliveredMessages(MessageLedger ledger) {
    long completed = ledger.completedDeliveries();
    long expected = ledger.expectedDeliveries();
    return (double) (expected - completed) * ledger.sent() / Math.max(1, expected);
  }

  /** Takes a last sample. The series are complete when this method returns. */
  @Override
  public void close() {
    stopped.countDown();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the largest queue length sampled. */
  double maxQueueLength() {
    return samples.stream().mapToDouble(Sample::queue).max().orElse(0);
  }

  List<Series> series() {
    return List.of(
        new Series("queue", samples.stream().map(s -> new Point(s.seconds, s.queue)).toList()),
        new Series("unacked", samples.stream().map(s -> new Point(s.seconds, s.window)).toList()),
        new Series(
            "undelivered", samples.stream().map(s -> new Point(s.seconds, s.missing)).toList()));
  }
}
