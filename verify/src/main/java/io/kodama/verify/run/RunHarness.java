package io.kodama.verify.run;

import com.datastax.oss.driver.api.core.DriverException;
import io.kodama.client.http.KodamaApi;
import io.kodama.verify.check.HistoryChecker;
import io.kodama.verify.check.Verdict;
import io.kodama.verify.fault.FaultResult;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.EventCodec;
import io.kodama.verify.history.EventLog;
import io.kodama.verify.history.History;
import io.kodama.verify.workload.Canaries;
import io.kodama.verify.workload.DeviceSupervisor;
import io.kodama.verify.workload.FileWorkload;
import io.kodama.verify.workload.GuestWorkload;
import io.kodama.verify.workload.HttpWorkload;
import io.kodama.verify.workload.Intensity;
import io.kodama.verify.workload.LiveEventWorkload;
import io.kodama.verify.workload.MessageChangeWorkload;
import io.kodama.verify.workload.MessageNumbers;
import io.kodama.verify.workload.MessageWorkload;
import io.kodama.verify.workload.Population;
import io.kodama.verify.workload.Provisioner;
import io.kodama.verify.workload.RequestWorkload;
import io.kodama.verify.workload.RunContext;
import io.kodama.verify.workload.ScheduledMessageWorkload;
import io.kodama.verify.workload.ServerEndpoint;
import io.kodama.verify.workload.SimulatedDevice;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Drives all workloads against a server, from the first connection to the verdicts. Not
 * thread-safe. The caller injects faults between {@link #start} and {@link #finish}.
 */
final class RunHarness implements AutoCloseable {

  private static final Duration SETTLE_TIMEOUT = Duration.ofMinutes(2);

  private final Path log;
  private final Path historyFile;
  private final EventLog journal;
  private final RunContext world;
  private final Population population;
  private final List<SimulatedDevice> userDevices = new ArrayList<>();
  private final List<SimulatedDevice> devices = new ArrayList<>();
  private final Canaries canaries;
  private final MessageWorkload messages;
  private final LiveEventWorkload liveEvents;
  private final HttpWorkload http;
  private final GuestWorkload guests;
  private final MessageChangeWorkload changes;
  private final FileWorkload files;
  private final ScheduledMessageWorkload scheduled;
  private final RequestWorkload requests;
  private final KodamaApi api;
  private final List<String> problems = new CopyOnWriteArrayList<>();
  private final ExecutorService settling = Executors.newVirtualThreadPerTaskExecutor();
  private long began;

  RunHarness(
      RunConfig plan, Intensity intensity, URI server, String apiKey, List<ServerEndpoint> entries)
      throws IOException {
    this.log = plan.out().resolve("log.jsonl");
    this.historyFile = plan.out().resolve("history.jsonl");
    Files.createDirectories(plan.out());
    Files.deleteIfExists(historyFile);
    this.journal = EventLog.create(log);
    UUID run = UUID.randomUUID();
    MessageNumbers numbers = new MessageNumbers(run);
    this.world = new RunContext(journal, numbers, intensity);
    this.api = KodamaApi.at(server);
    SplittableRandom random = new SplittableRandom(plan.seed());
    journal.write(at -> new Event.Run(at, Instant.now().toString(), plan.seed(), numbers.prefix()));
    String name = "v" + run.toString().substring(0, 8);
    Provisioner admin = Provisioner.at(server, apiKey);
    this.population =
        Population.create(
            admin,
            plan.checkUrl() != null,
            world,
            name,
            plan.users(),
            entries.size(),
            random.split());
    Map<Integer, List<SimulatedDevice>> byUser = population.devices(world, entries);
    byUser.values().forEach(userDevices::addAll);
    devices.addAll(userDevices);
    this.http = new HttpWorkload(world, population, api, random.split());
    this.canaries =
        new Canaries(world, population.canary().number(), population.canaries(), entries, http);
    devices.addAll(canaries.devices());
    this.messages = new MessageWorkload(byUser, population.rooms(), plan.rate(), random.split());
    this.liveEvents = new LiveEventWorkload(world, byUser, population.rooms(), random.split());
    this.guests = new GuestWorkload(world, population, byUser, api, http, random.split());
    this.changes = new MessageChangeWorkload(world, admin, server, name, entries, random.split());
    this.files = new FileWorkload(world, admin, api.as(apiKey), name, plan.seed(), random.split());
    this.scheduled = new ScheduledMessageWorkload(world, admin, server, name, random.split());
    this.requests = new RequestWorkload(world, admin, server, name, random.split());
  }

  Canaries canaries() {
    return canaries;
  }

  EventLog journal() {
    return journal;
  }

  RunContext context() {
    return world;
  }

  /**
   * Connects all devices, waits until messages flow on every endpoint, and starts the workloads.
   */
  void start() throws InterruptedException {
    userDevices.forEach(SimulatedDevice::start);
    canaries.start();
    DeviceSupervisor.supervise(world, devices);
    if (canaries.awaitRecovery(SETTLE_TIMEOUT).isEmpty()) {
      throw new IllegalStateException(
          "No messages were delivered, even before any fault was injected");
    }
    began = System.nanoTime();
    messages.start();
    liveEvents.start();
    http.start();
    guests.start();
    changes.start();
    files.start();
    scheduled.start();
    requests.start();
  }

  /**
   * Stops the workloads, waits for the system to settle, reads the history, and checks it.
   *
   * @param storage the file storage; its database is scanned for deleted texts
   * @param cassandraScanners additional stores to scan for deleted texts
   */
  RunResult finish(
      List<FaultResult> outcomes,
      LocalFileStorageInspector storage,
      List<CassandraTextScanner> cassandraScanners)
      throws InterruptedException {
    messages.stop();
    double seconds = (System.nanoTime() - began) / 1e9;
    // These workloads have their own rooms and users, so they settle independently.
    List<Future<?>> others =
        List.of(
            expectAsync(
                () -> changes.finish(SETTLE_TIMEOUT),
                "some changes received no response or did not reach all devices"),
            expectAsync(
                () -> files.finish(SETTLE_TIMEOUT, storage),
                "some file operations received no response"),
            expectAsync(
                () -> scheduled.finish(SETTLE_TIMEOUT),
                "some scheduled messages received no response or did not appear"),
            expectAsync(
                () -> requests.finish(SETTLE_TIMEOUT),
                "a task or an approval received no response"));
    History history = finishMessages();
    for (Future<?> other : others) {
      try {
        other.get();
      } catch (ExecutionException e) {
        problems.add("failed to read the final state: " + e.getCause());
      }
    }
    scanStores(storage.store(), cassandraScanners);
    journal.write(Event.End::new);
    long lines = journal.written();
    journal.close();
    List<Verdict> verdicts = HistoryChecker.check(history, sink -> EventCodec.read(log, sink));
    return new RunResult(
        world.numbers().count(),
        history.messageCount(),
        messages.skipped(),
        lines,
        seconds,
        verdicts,
        outcomes,
        problems);
  }

  private History finishMessages() throws InterruptedException {
    DeviceSupervisor supervisor = new DeviceSupervisor(world, population, api, devices);
    expect(guests.stop(SETTLE_TIMEOUT.toSeconds()), "a guest could not be added again");
    expect(http.stop(SETTLE_TIMEOUT.toSeconds()), "a message sent over HTTP was never accepted");
    liveEvents.stop();
    canaries.stop();
    expect(supervisor.awaitAcks(SETTLE_TIMEOUT), "some messages received no response");
    supervisor.readHistory(historyFile, SETTLE_TIMEOUT);
    History history = History.read(historyFile);
    supervisor.awaitCaughtUp(history, SETTLE_TIMEOUT);
    expect(
        liveEvents.awaitConvergence(SETTLE_TIMEOUT),
        "retained values did not converge for all watchers");
    return history;
  }

  private void scanStores(PostgresTextScanner store, List<CassandraTextScanner> cassandraScanners)
      throws InterruptedException {
    try {
      store.scan(changes.wordings(), journal);
      for (CassandraTextScanner other : cassandraScanners) {
        other.scan(changes.wordings(), journal);
      }
    } catch (SQLException | DriverException e) {
      problems.add("failed to scan the store: " + e.getMessage());
    }
  }

  private Future<?> expectAsync(Callable<Boolean> step, String problem) {
    return settling.submit(
        () -> {
          expect(step.call(), problem);
          return null;
        });
  }

  private void expect(boolean ok, String problem) {
    if (!ok) {
      problems.add(problem);
    }
  }

  Path log() {
    return log;
  }

  @Override
  public void close() {
    settling.shutdownNow();
    devices.forEach(SimulatedDevice::stop);
    changes.close();
    files.close();
    scheduled.close();
    requests.close();
    world.close();
    journal.close();
  }
}
