package io.kodama.verify.run;

import com.datastax.oss.driver.api.core.DriverException;
import io.kodama.client.http.KodamaApi;
import io.kodama.verify.check.Checker;
import io.kodama.verify.check.Verdict;
import io.kodama.verify.fault.Outcome;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.History;
import io.kodama.verify.history.Journal;
import io.kodama.verify.history.Lines;
import io.kodama.verify.people.Canaries;
import io.kodama.verify.people.Desk;
import io.kodama.verify.people.Device;
import io.kodama.verify.people.Entry;
import io.kodama.verify.people.FileRoom;
import io.kodama.verify.people.Guests;
import io.kodama.verify.people.Moments;
import io.kodama.verify.people.Numbers;
import io.kodama.verify.people.Population;
import io.kodama.verify.people.Settling;
import io.kodama.verify.people.Talk;
import io.kodama.verify.people.Web;
import io.kodama.verify.people.World;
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

/**
 * Drives all workloads against a server, from the first connection to the verdicts. Not
 * thread-safe. The caller injects faults between {@link #begin} and {@link #end}.
 */
final class Trial implements AutoCloseable {

  private static final Duration TO_SETTLE = Duration.ofMinutes(2);

  private final Path log;
  private final Path stored;
  private final Journal journal;
  private final World world;
  private final Population population;
  private final List<Device> people = new ArrayList<>();
  private final List<Device> devices = new ArrayList<>();
  private final Canaries canaries;
  private final Talk talk;
  private final Moments moments;
  private final Web web;
  private final Guests guests;
  private final Desk desk;
  private final FileRoom files;
  private final KodamaApi api;
  private final List<String> problems = new ArrayList<>();
  private long began;

  Trial(Plan plan, URI server, String apiKey, List<Entry> entries) throws IOException {
    this.log = plan.out().resolve("log.jsonl");
    this.stored = plan.out().resolve("history.jsonl");
    Files.createDirectories(plan.out());
    Files.deleteIfExists(stored);
    this.journal = Journal.create(log);
    UUID run = UUID.randomUUID();
    Numbers numbers = new Numbers(run);
    this.world = new World(journal, numbers);
    this.api = KodamaApi.at(server);
    SplittableRandom random = new SplittableRandom(plan.seed());
    journal.write(at -> new Event.Run(at, Instant.now().toString(), plan.seed(), numbers.prefix()));
    String name = "v" + run.toString().substring(0, 8);
    this.population =
        Population.make(
            api.as(apiKey).admin(), world, name, plan.users(), entries.size(), random.split());
    Map<Integer, List<Device>> byUser = population.devices(world, entries);
    byUser.values().forEach(people::addAll);
    devices.addAll(people);
    this.web = new Web(world, population, api, random.split());
    this.canaries =
        new Canaries(world, population.canary().number(), population.canaries(), entries, web);
    devices.addAll(canaries.devices());
    this.talk = new Talk(byUser, population.rooms(), plan.rate(), random.split());
    this.moments = new Moments(world, byUser, population.rooms(), random.split());
    this.guests = new Guests(world, population, byUser, api, web, random.split());
    this.desk = new Desk(world, api.as(apiKey).admin(), server, name, entries, random.split());
    this.files = new FileRoom(world, api.as(apiKey), name, plan.seed(), random.split());
  }

  Canaries canaries() {
    return canaries;
  }

  Journal journal() {
    return journal;
  }

  World world() {
    return world;
  }

  /**
   * Connects all devices, waits until messages flow on every endpoint, and starts the workloads.
   */
  void begin() throws InterruptedException {
    people.forEach(Device::start);
    canaries.start();
    Settling.keepGoing(world, devices);
    if (canaries.awaitFlow(TO_SETTLE).isEmpty()) {
      throw new IllegalStateException("messages never flowed, not even before any trouble");
    }
    began = System.nanoTime();
    talk.start();
    moments.start();
    web.start();
    guests.start();
    desk.start();
    files.start();
  }

  /**
   * Stops the workloads, waits for the system to settle, reads the history, and checks it.
   *
   * @param kept the file storage; its database is scanned for deleted texts
   * @param elsewhere additional stores to scan for deleted texts
   */
  Result end(List<Outcome> outcomes, StoredFiles kept, List<CassandraText> elsewhere)
      throws InterruptedException {
    talk.end();
    double seconds = (System.nanoTime() - began) / 1e9;
    Settling settling = new Settling(world, population, api, devices);
    note(guests.end(TO_SETTLE.toSeconds()), "a guest could not be added again");
    note(web.end(TO_SETTLE.toSeconds()), "a message over HTTP was never accepted");
    moments.end();
    canaries.end();
    note(settling.acked(TO_SETTLE), "not every message was answered");
    settling.readHistory(stored, TO_SETTLE);
    History history = History.read(stored);
    settling.complete(history, TO_SETTLE);
    note(moments.comeToRest(TO_SETTLE), "rooms never stood the same for all who watch");
    note(desk.end(TO_SETTLE), "not every change was answered, or reached everybody");
    takeStock(kept);
    search(kept.store(), elsewhere);
    journal.write(Event.End::new);
    long lines = journal.written();
    journal.close();
    List<Verdict> verdicts = Checker.check(history, sink -> Lines.read(log, sink));
    return new Result(
        world.numbers().count(),
        history.messages(),
        talk.heldBack(),
        lines,
        seconds,
        verdicts,
        outcomes,
        problems);
  }

  private void takeStock(StoredFiles kept) throws InterruptedException {
    try {
      note(files.end(TO_SETTLE, kept), "not every file was answered for");
    } catch (IOException e) {
      problems.add("the files could not be looked through: " + e.getMessage());
    }
  }

  private void search(StoreText store, List<CassandraText> elsewhere) throws InterruptedException {
    try {
      store.search(desk.wordings(), journal);
      for (CassandraText other : elsewhere) {
        other.search(desk.wordings(), journal);
      }
    } catch (SQLException | DriverException e) {
      problems.add("the store could not be searched: " + e.getMessage());
    }
  }

  private void note(boolean good, String problem) {
    if (!good) {
      problems.add(problem);
    }
  }

  Path log() {
    return log;
  }

  @Override
  public void close() {
    devices.forEach(Device::leave);
    desk.close();
    files.close();
    world.close();
    journal.close();
  }
}
