package io.kodama.bench.scenario;

import io.kodama.bench.load.Ledger;
import io.kodama.bench.load.Member;
import io.kodama.bench.load.Pacer;
import io.kodama.bench.load.Population;
import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.load.Room;
import io.kodama.bench.load.Tally;
import io.kodama.bench.target.Cpu;
import io.kodama.bench.target.Database;
import io.kodama.bench.target.Scrape;
import io.kodama.bench.target.Target;
import io.kodama.bench.wire.MessageIds;
import io.kodama.bench.wire.Sockets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;

/**
 * What every scenario is made of: a population, its connections, steps of load, and the account at
 * the end. One thread drives it.
 */
public final class Run implements AutoCloseable {

  private static final long SEED = 20_260_101;
  private static final Duration POLL = Duration.ofMillis(5);

  private static final int LONGEST_WARM_UP = 60;

  /** How long nothing may move before what is missing counts as lost; twice the server's own. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  /** Handshakes on their way at once: below the server's backlog. */
  private static final int CONNECTING = 768;

  /** 127.0.0.1 is everybody else's. */
  static final int FIRST_ADDRESS = 2;

  private final Target target;
  private final Options options;
  private final Progress progress;
  private final int firstAddress;
  private final UUID id = UUID.randomUUID();
  private final Ledger ledger;
  private final Sockets sockets;
  private Population population = new Population(List.of(), List.of());
  private int populations;

  public Run(Target target, Options options, Progress progress) {
    this(target, options, progress, FIRST_ADDRESS);
  }

  /**
   * A part of a run, in a process of its own.
   *
   * @param firstAddress N of the first address 127.0.0.N that is for this part alone
   */
  public Run(Target target, Options options, Progress progress, int firstAddress) {
    this.target = target;
    this.options = options;
    this.progress = progress;
    this.firstAddress = firstAddress;
    MessageIds ids = new MessageIds(id);
    ledger = new Ledger(ids);
    sockets = new Sockets(options.threads(), ids);
  }

  Target target() {
    return target;
  }

  /** The database of a server that the tool started, for a scenario that fills it. */
  Database database() {
    return target
        .database()
        .orElseThrow(
            () ->
                new ScenarioFailure(
                    "this scenario fills the store of a server that it starts itself"));
  }

  Options options() {
    return options;
  }

  Ledger ledger() {
    return ledger;
  }

  void say(String line) {
    progress.say(line);
  }

  List<Member> members() {
    return population.members();
  }

  List<Room> rooms() {
    return population.rooms();
  }

  /** Makes users and rooms, in the place of any before; nobody connects yet. */
  void populate(int users, List<int[]> rooms) {
    say("making %,d users and %,d rooms".formatted(users, rooms.size()));
    Population.Plan plan =
        new Population.Plan(
            "b" + id.toString().substring(0, 8) + (populations++ == 0 ? "" : "-" + populations),
            users,
            rooms,
            options.contentChars(),
            target.loopback() ? firstAddress : 0);
    population = Population.make(target.api().admin(), plan, ledger, sockets);
  }

  /**
   * Connects everybody, as fast as the server takes them.
   *
   * @param failed counts those who were not welcomed
   * @param connected hears now and then how many are through
   */
  void connectAll(AtomicInteger failed, IntConsumer connected) {
    Semaphore slots = new Semaphore(CONNECTING);
    AtomicInteger done = new AtomicInteger();
    int all = members().size();
    for (Member member : members()) {
      slots.acquireUninterruptibly();
      member
          .connect(target.gateways())
          .whenComplete(
              (nothing, failure) -> {
                if (failure != null && failed.incrementAndGet() <= 3) {
                  say("a connection failed: " + failure.getMessage() + "\n");
                }
                slots.release();
                int now = done.incrementAndGet();
                if (now % 500 == 0 || now == all) {
                  connected.accept(now);
                }
              });
    }
    slots.acquireUninterruptibly(CONNECTING);
  }

  /** The same where it must succeed. */
  void connectAll() {
    AtomicInteger failed = new AtomicInteger();
    int all = members().size();
    connectAll(failed, now -> say("%,d of %,d connected".formatted(now, all)));
    if (failed.get() > 0) {
      throw new ScenarioFailure(failed + " of " + all + " could not connect");
    }
  }

  /**
   * Load before anything is measured: until its busiest code is compiled, a JVM measures its
   * compiler. It climbs to the rate as the server keeps up: one that is buried at once compiles its
   * ways of saying "busy", and has no time left for the others.
   *
   * @param stepSeconds length of the steps that follow
   * @return what it was, for the report
   */
  String warmUp(double rate, int stepSeconds) {
    int seconds = warmUpSeconds(stepSeconds);
    long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
    WarmUp climb = new WarmUp(rate);
    for (double left = seconds; left > 0; left = (end - System.nanoTime()) / 1e9) {
      climb.after(step(climb.rate(), Math.min(left, WarmUp.STEP_SECONDS), WarmUp.REST).settled());
      settle();
    }
    return "Before anything that counts: %d s at up to %,.0f/s."
        .formatted(seconds, climb.highest());
  }

  int warmUpSeconds(int stepSeconds) {
    return options.warmUp().orElse(Math.min(LONGEST_WARM_UP, 2 * stepSeconds));
  }

  /** Sends at a rate for a while, then waits until all is delivered or nothing moves any more. */
  Step step(double rate, double seconds) {
    return step(rate, seconds, PATIENCE);
  }

  /** The same with a bound on the wait for the rest. */
  Step step(double rate, double seconds, Duration atMost) {
    Tally tally = ledger.newTally();
    int sentBefore = ledger.sent();
    Scrape before = target.scrape();
    Cpu cpuBefore = target.cpu();
    long start = System.nanoTime();
    CompletableFuture<Void> sending = Pacer.run(members(), rate, seconds, SEED + sentBefore);
    watch(sending, rate, seconds, tally);
    Cpu cpuAfter = target.cpu();
    boolean settled = settle(atMost);
    double took = (System.nanoTime() - start) / 1e9;
    Scrape after = target.scrape();
    int sent = ledger.sent() - sentBefore;
    return new Step(rate, sent, settled, took, tally, before, after, cpuBefore, cpuAfter);
  }

  private void watch(CompletableFuture<Void> sending, double rate, double seconds, Tally tally) {
    long start = System.nanoTime();
    while (true) {
      try {
        sending.get(500, TimeUnit.MILLISECONDS);
        return;
      } catch (TimeoutException e) {
        say(
            "%,.0f/s  %4.1f of %.0f s  sent %,d  acked %,d  on their way %,d  p99 %.1f ms"
                .formatted(
                    rate,
                    (System.nanoTime() - start) / 1e9,
                    seconds,
                    ledger.sent(),
                    ledger.acked(),
                    ledger.copiesDue() - ledger.copiesDelivered(),
                    tally.deliveries().getValueAtPercentile(99) / 1000.0));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new ScenarioFailure("interrupted");
      } catch (java.util.concurrent.ExecutionException e) {
        throw new IllegalStateException("sending failed", e);
      }
    }
  }

  /** Waits until all is acked and delivered; false when nothing moved for that long. */
  boolean settle() {
    return settle(PATIENCE);
  }

  private boolean settle(Duration atMost) {
    long last = -1;
    long since = System.nanoTime();
    while (!ledger.settled()) {
      long moved = ledger.acked() + ledger.copiesDelivered();
      if (moved != last && atMost.compareTo(PATIENCE) >= 0) {
        since = System.nanoTime();
      }
      last = moved;
      if (System.nanoTime() - since > atMost.toNanos()) {
        return ledger.settled();
      }
      pause(POLL);
    }
    return true;
  }

  static void pause(Duration time) {
    LockSupport.parkNanos(time.toNanos());
  }

  /** Ends the run: waits for what is on its way, and accounts for every message. */
  Reconciliation reconcile() {
    say("reading the whole history to reconcile %,d messages".formatted(ledger.sent()));
    settle();
    return Reconciliation.of(ledger, population, target.api());
  }

  @Override
  public void close() {
    members().forEach(Member::leave);
    sockets.close();
  }
}
