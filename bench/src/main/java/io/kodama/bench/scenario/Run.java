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
 * The operations shared by all scenarios: creating users, connecting them, running load steps and
 * reconciling at the end. Call from one thread.
 */
public final class Run implements AutoCloseable {

  private static final long SEED = 20_260_101;
  private static final Duration POLL = Duration.ofMillis(5);

  private static final int LONGEST_WARM_UP = 60;

  /**
   * Time without progress after which outstanding messages count as lost. Twice the server's
   * timeout.
   */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  /** Maximum concurrent handshakes. Below the server's accept backlog. */
  private static final int CONNECTING = 768;

  /** Leaves 127.0.0.1 to other programs. */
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
   * Creates the context for one process of a multi-process run.
   *
   * @param firstAddress N of the first source address 127.0.0.N reserved for this process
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

  /** Returns the database of a server that the tool started, for scenarios that bulk-load it. */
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

  /** Creates users and rooms, replacing the previous population. Does not connect them. */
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
   * Connects all users as fast as the server accepts them.
   *
   * @param failed counts the users that did not receive {@code welcome}
   * @param connected called periodically with the number of finished attempts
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

  /** Connects all users and fails the scenario if any cannot connect. */
  void connectAll() {
    AtomicInteger failed = new AtomicInteger();
    int all = members().size();
    connectAll(failed, now -> say("%,d of %,d connected".formatted(now, all)));
    if (failed.get() > 0) {
      throw new ScenarioFailure(failed + " of " + all + " could not connect");
    }
  }

  /**
   * Runs unmeasured load so that the JIT compiles the hot paths.
   *
   * <p>The rate ramps up as the server keeps pace. A server that is overloaded from the start would
   * compile only its rejection paths.
   *
   * @param stepSeconds the duration of the measured steps that follow
   * @return a description for the report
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

  /** Sends at a fixed rate, then waits until everything is delivered or progress stops. */
  Step step(double rate, double seconds) {
    return step(rate, seconds, PATIENCE);
  }

  /** Sends at a fixed rate, then waits at most the given time for outstanding deliveries. */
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

  /** Waits until all messages are acked and delivered. Returns false if progress stalls. */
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

  /** Waits for in-flight messages, then reconciles all messages of the run. */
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
