package io.kodama.bench.peer;

import io.kodama.bench.load.Bisection;
import io.kodama.bench.scenario.ProgressReporter;
import java.io.IOException;
import java.util.OptionalInt;
import java.util.function.IntPredicate;

/** Finds the highest rate at which all messages are delivered, with a p99 of at most one second. */
final class MessageRateProbe implements Probe {

  private static final int FIRST_RATE = 10;
  private static final double WARM_UP_STEP_SECONDS = 1;

  /** A short step is sustained far above the capacity, unless its latency is also low. */
  private static final double WARM_UP_P99_MS = 400;

  private final PeerServer server;
  private final PeerLoads loads;
  private final ProgressReporter progress;
  private final ChatLoad load;
  private int estimate = FIRST_RATE;

  MessageRateProbe(PeerServer server, PeerLoads loads, ProgressReporter progress)
      throws IOException {
    this.server = server;
    this.loads = loads;
    this.progress = progress;
    load = new ChatLoad(server.driver(Driver.Messages.class), loads.users());
    warmUp();
  }

  /** Follows the server's capacity in short steps, which also gives the first rate to try. */
  private void warmUp() {
    double factor = 3;
    for (int i = 0; i < loads.warmUp() / WARM_UP_STEP_SECONDS; i++) {
      ChatLoad.Step step = load.run(estimate, WARM_UP_STEP_SECONDS);
      if (step.isSustained() && step.p99Millis() < WARM_UP_P99_MS) {
        estimate = (int) Math.min(loads.maxRate(), Math.ceil(estimate * factor));
      } else {
        estimate = (int) Math.max(FIRST_RATE, estimate / factor);
        factor = Math.max(1.3, Math.sqrt(factor));
      }
    }
  }

  @Override
  public double measure() {
    int rate = highestRate(estimate, loads.maxRate(), this::isSustained);
    estimate = Math.max(FIRST_RATE, rate);
    return rate;
  }

  /** Returns the highest of the tried rates that was sustained, or 0. */
  static int highestRate(int first, int max, IntPredicate isSustained) {
    int held = 0;
    int failed = 0;
    for (OptionalInt rate = OptionalInt.of(Math.min(first, max));
        rate.isPresent();
        rate = Bisection.next(held, failed, max)) {
      if (isSustained.test(rate.getAsInt())) {
        held = rate.getAsInt();
      } else {
        failed = rate.getAsInt();
      }
    }
    return held;
  }

  private boolean isSustained(int rate) {
    ServerMeter meter = new ServerMeter(server.processes());
    double before = meter.cpuSeconds();
    ChatLoad.Step step = load.run(rate, loads.seconds());
    meter.awaitIdle();
    progress.report(
        "  %s at %,d/s: p99 %,.0f ms, %,d rejected, %,d lost, %,.0f µs of CPU time per message%n"
            .formatted(
                server.title(),
                rate,
                step.p99Millis(),
                step.rejected(),
                step.lost(),
                1e6 * (meter.cpuSeconds() - before) / step.sent()));
    return step.isSustained();
  }

  @Override
  public void close() {
    load.close();
  }
}
