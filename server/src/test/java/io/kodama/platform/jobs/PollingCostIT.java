package io.kodama.platform.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.Server;
import io.kodama.app.TestServers;
import io.kodama.client.http.KodamaApi;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.runtime.ChangeSignal;
import io.kodama.platform.runtime.ChangeSignal.Change;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the statements that every process of a cluster repeats while users send messages. */
@Tag("system")
class PollingCostIT {

  private static final Logger DRIVER = Logger.getLogger("org.postgresql.core.v3.QueryExecutorImpl");

  /** Their work is the messages. */
  private static final Set<String> ROOM_CONSUMERS =
      Set.of("delivery-reconciliation", "push-planning", "search-indexing");

  @Test
  void shouldNotPollTablesThatDidNotChange(@TempDir Path folder) throws Exception {
    try (Server server =
        Server.start(TestServers.config(TestServers.initDataDirectory(folder), Map.of()))) {
      JobRunner runner = TestServers.jobs(server);
      ChangeSignal rooms = runner.find("delivery-reconciliation").orElseThrow().changes;
      List<ScheduledJob> frequent =
          runner.all().stream()
              .filter(
                  scheduled ->
                      scheduled.job.interval().toMinutes() == 0
                          && !scheduled.job.options().contains(Job.Option.LEASED))
              .toList();
      KodamaApi api = TestServers.api(server);
      KodamaApi ann = api.as(api.register("ann", "a good password", null, "laptop").accessToken());
      String room = ann.createChannel("busy").roomId();
      Runnable send = () -> ann.send(room, UUID.randomUUID(), "hello");
      runner.close();
      frequent.forEach(TestJobs::run);
      awaitWholePoll(rooms, send);
      Map<ScheduledJob, Change> changes = new HashMap<>();
      frequent.forEach(scheduled -> changes.put(scheduled, scheduled.changes.next()));

      awaitWholePoll(rooms, send);

      List<ScheduledJob> woken =
          frequent.stream()
              .filter(scheduled -> Objects.requireNonNull(changes.get(scheduled)).hasOccurred())
              .toList();
      Map<String, Double> rates = new TreeMap<>();
      for (ScheduledJob scheduled : frequent) {
        rates.put(scheduled.job.name(), statementsPerSecond(scheduled, woken.contains(scheduled)));
      }
      assertThat(rates.get("delivery-reconciliation")).isEqualTo(1 / 3.0);
      rates.keySet().removeAll(ROOM_CONSUMERS);
      assertThat(rates)
          .allSatisfy(
              (job, rate) ->
                  assertThat(rate)
                      .as(
                          "statements per second of %s; wait for CommitMonitor.changes, or use Job.Option.LEASED",
                          job)
                      .isLessThanOrEqualTo(0.2));
      assertThat(rates.values().stream().mapToDouble(Double::doubleValue).sum())
          .as("%s", rates)
          .isLessThan(1);
    }
  }

  /** A job with a misspelled topic would run only once a minute. */
  @Test
  void shouldHaveTriggerForEveryTopic() throws IOException {
    Pattern use = Pattern.compile("\\.changes\\(\"(\\w+)\"\\)");
    Set<String> topics = new TreeSet<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"));
        Database database = TestPostgres.migrated()) {
      for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
        use.matcher(Files.readString(file)).results().forEach(match -> topics.add(match.group(1)));
      }
      Sql logged =
          Sql.parse(
              """
              SELECT (regexp_matches(pg_get_triggerdef(t.oid) || prosrc, 'log_(change|topic).''([a-z_]+)', 'g'))[2]
              FROM pg_trigger t JOIN pg_proc p ON p.oid = tgfoid""");

      assertThat(topics)
          .isNotEmpty()
          .isSubsetOf(database.query(logged).all(row -> row.getString(1)));
    }
  }

  /**
   * The second poll starts after this call, and has sent all its signals before the third sends
   * any.
   */
  private static void awaitWholePoll(ChangeSignal rooms, Runnable send) {
    for (int poll = 0; poll < 3; poll++) {
      Change change = rooms.next();
      send.run();
      await().until(change::hasOccurred);
    }
  }

  private static double statementsPerSecond(ScheduledJob scheduled, boolean woken)
      throws Exception {
    Thread test = Thread.currentThread();
    AtomicInteger statements = new AtomicInteger();
    DRIVER.setFilter(
        entry -> {
          if (Thread.currentThread().equals(test)
              && entry.getMessage().contains("FE=> Execute")
              && isInQuery()) {
            statements.incrementAndGet();
          }
          return false;
        });
    DRIVER.setLevel(Level.FINEST);
    try {
      boolean repeats = scheduled.work.run(scheduled) != ScheduledJob.Next.CHANGE || woken;
      return repeats
          ? statements.get() * 1000.0 / Math.max(1, scheduled.job.interval().toMillis())
          : 0;
    } finally {
      DRIVER.setLevel(null);
      DRIVER.setFilter(null);
    }
  }

  /** Excludes the pool's connection tests, which depend on timing. */
  private static boolean isInQuery() {
    return StackWalker.getInstance()
        .walk(
            frames -> frames.anyMatch(frame -> frame.getClassName().equals(Query.class.getName())));
  }
}
