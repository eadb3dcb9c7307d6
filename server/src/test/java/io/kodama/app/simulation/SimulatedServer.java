package io.kodama.app.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.Server;
import io.kodama.app.TestServers;
import io.kodama.app.cli.Main;
import io.kodama.platform.db.embedded.EmbeddedPostgres;
import io.kodama.platform.db.embedded.RunningPostgres;
import io.kodama.platform.jobs.JobStatus;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.runtime.StartupException;
import io.kodama.releases.PlainApiClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;

/** An embedded server on a {@link SimulatedClock}. */
final class SimulatedServer implements AutoCloseable {

  /**
   * These jobs run only on request. On their own, they would back up after every jump, report the
   * skipped nights as missed backups, and repair the index at an unknown time.
   */
  private static final List<String> MANUAL_JOBS =
      List.of("nightly-backups", "health-checks", "search-indexing", "search-index-maintenance");

  private final SimulatedClock clock = new SimulatedClock();
  private final LocalDate firstDay = LocalDate.now(ZoneId.systemDefault()).plusDays(2);
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Map<String, String> settings;
  private final Map<String, ScheduledJob> jobs = new HashMap<>();
  private Path directory;
  private Server server;

  private int day;

  SimulatedServer(Path directory, Map<String, String> settings) throws Exception {
    this.directory = directory;
    this.settings = settings;
    try (EmbeddedPostgres _ = EmbeddedPostgres.start(directory);
        Connection database = connect()) {
      SimulatedClock.install(database);
      skipDays(0);
    }
    start();
  }

  private void start() throws StartupException {
    server = TestServers.start(TestServers.config(directory, settings), clock);
    TestServers.jobs(server).all().forEach(job -> jobs.put(job.status().job().name(), job));
    MANUAL_JOBS.forEach(name -> jobs.get(name).close());
  }

  /** Replaces the server with one that is restored from a backup. */
  void restore(Path backup, Path newDirectory) throws StartupException {
    server.close();
    assertThat(Main.commandLine().execute("restore", "--data=" + newDirectory, backup.toString()))
        .isZero();
    directory = newDirectory;
    start();
  }

  /** Jumps to noon of a later day. */
  void skipDays(int days) throws IOException, SQLException {
    day += days;
    jumpTo(
        firstDay.plusDays(day).atTime(LocalTime.NOON).atZone(ZoneId.systemDefault()).toInstant());
  }

  private void jumpTo(Instant time) throws IOException, SQLException {
    try (Connection database = connect()) {
      clock.jumpTo(time, database);
    }
  }

  /** Runs all jobs except the manual ones, and returns their failures. */
  List<JobStatus> tryJobs() {
    return TestServers.jobs(server).all().stream()
        .map(ScheduledJob::runNow)
        .filter(status -> status.failure() != null)
        .toList();
  }

  void runJobs() {
    assertThat(tryJobs()).as("failed jobs on day %d", day).isEmpty();
  }

  void run(String job) {
    assertThat(jobs.get(job).runNow().failure()).as(job).isNull();
  }

  /** Attempts a backup, and leaves it to the health checks to report a failure. */
  void runNight() throws IOException, SQLException {

    jobs.get("nightly-backups").runNow();

    runJobs();
    checkHealth();
  }

  /**
   * Checks twice, because a problem or its end is reported only when it has lasted a few minutes.
   */
  void checkHealth() throws IOException, SQLException {
    run("health-checks");
    jumpTo(now().plus(Duration.ofMinutes(6)));
    run("health-checks");
  }

  /** Runs the jobs until their work, which passes from one job to another, meets a condition. */
  void runJobsUntil(ThrowingRunnable assertion) {
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(100))
        .untilAsserted(
            () -> {
              runJobs();
              assertion.run();
            });
  }

  int day() {
    return day;
  }

  Instant now() {
    return clock.instant();
  }

  Path directory() {
    return directory;
  }

  PlainApiClient api() {
    return new PlainApiClient(http, URI.create(server.url()));
  }

  Connection connect() throws IOException, SQLException {
    RunningPostgres postgres = RunningPostgres.find(directory).orElseThrow();
    return DriverManager.getConnection(postgres.jdbcUrl(), postgres.user(), postgres.password());
  }

  @Override
  public void close() {
    http.shutdownNow();
    server.close();
  }
}
