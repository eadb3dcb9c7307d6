package io.kodama.verify.run;

import io.kodama.local.KodamaProcess;
import io.kodama.verify.fault.FaultKind;
import io.kodama.verify.fault.Outcome;
import io.kodama.verify.history.Event;
import io.kodama.verify.people.Entry;
import io.kodama.verify.people.Recovery;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * A run against the single-process server, which is repeatedly killed at random times and
 * restarted.
 */
public final class EmbeddedRun {

  /** One kill per this many seconds of the planned duration: 100 in ten minutes. */
  private static final int SECONDS_A_KILL = 6;

  private static final Duration PATIENCE = Duration.ofSeconds(90);

  private final Plan plan;
  private final Consumer<String> progress;

  public EmbeddedRun(Plan plan, Consumer<String> progress) {
    this.plan = plan;
    this.progress = progress;
  }

  /**
   * @param folder the server's data directory
   */
  public Result run(Path folder) throws IOException, InterruptedException {
    String key = Settings.newKey();
    try (KodamaProcess server = KodamaProcess.embedded(folder, plan.program(), Settings.of(key))) {
      Interrupted hook = Interrupted.then(server::close);
      server.start();
      URI uri = URI.create(server.url().orElseThrow());
      List<Entry> entries = List.of(new Entry("kodama", uri, true), new Entry("kodama", uri, true));
      Result result;
      try (Trial trial = new Trial(plan, uri, key, entries)) {
        trial.begin();
        result = trial.end(kills(server, trial), stored(folder.resolve("data")), List.of());
      }
      server.stop();
      hook.forget();
      return result;
    }
  }

  private static StoredFiles stored(Path data) throws IOException {
    return new StoredFiles(StoreText.of(data), data.resolve("files"));
  }

  private List<Outcome> kills(KodamaProcess server, Trial trial) {
    SplittableRandom random = new SplittableRandom(plan.seed());
    int kills = Math.max(1, plan.seconds() / SECONDS_A_KILL);
    List<Outcome> outcomes = new ArrayList<>();
    long start = System.nanoTime();
    for (int i = 1; i <= kills; i++) {
      LockSupport.parkNanos(random.nextLong(200_000_000L, 4_000_000_000L));
      Duration began = Duration.ofNanos(System.nanoTime() - start);
      trial.journal().write(at -> new Event.Fault(at, "kill", server.name(), true));
      server.kill();
      server.launch();
      Optional<Recovery> recovery = trial.canaries().awaitFlow(PATIENCE);
      trial.journal().write(at -> new Event.Fault(at, "kill", server.name(), false));
      outcomes.add(
          new Outcome(
              FaultKind.KILL_EMBEDDED,
              server.name(),
              began,
              Duration.ofNanos(System.nanoTime() - start),
              recovery.map(Recovery::whole),
              Optional.empty(),
              ""));
      progress.accept(
          "kill %d of %d: %s"
              .formatted(i, kills, recovery.map(Recovery::toString).orElse("NO FLOW")));
    }
    return outcomes;
  }
}
