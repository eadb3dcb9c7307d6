package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.platform.runtime.ChangeSignal;
import io.kodama.platform.runtime.ChangeSignal.Change;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class CommitMonitorIT {

  private static final Duration NEVER = Duration.ofDays(1);

  private Optional<String> snapshot = Optional.of("7:7:");
  private final CommitMonitor monitor =
      manual(
          (_, _) ->
              new CommitMonitor.Observation(snapshot.orElseThrow(), false, Set.of(), Set.of()));

  /** Returns a monitor that polls only when the test calls it. */
  private static CommitMonitor manual(CommitMonitor.Source source) {
    return new CommitMonitor(source, NEVER, _ -> {});
  }

  private static boolean signals(CommitMonitor polled) {
    Change change = polled.commits().next();
    polled.poll();
    return change.hasOccurred();
  }

  @Test
  void shouldSignalOnlyWhenSnapshotChanges() {
    assertThat(signals(monitor)).isTrue();
    assertThat(signals(monitor)).isFalse();

    snapshot = Optional.of("8:8:");

    assertThat(signals(monitor)).isTrue();
    assertThat(signals(monitor)).isFalse();
  }

  @Test
  void shouldSignalEveryFailureAndTheRecovery() {
    monitor.poll();
    snapshot = Optional.empty();
    for (int i = 0; i < 2; i++) {
      Change change = monitor.commits().next();
      Change topic = monitor.changes("calls").next();
      assertThatThrownBy(monitor::poll).isInstanceOf(RuntimeException.class);
      assertThat(topic.hasOccurred()).isTrue();
      assertThat(change.hasOccurred()).isTrue();
    }

    snapshot = Optional.of("7:7:");

    assertThat(signals(monitor)).isTrue();
  }

  @Test
  void shouldKeepSignalingWhileQueryHangs() {
    CompletableFuture<String> response = new CompletableFuture<>();
    try (CommitMonitor hanging =
        new CommitMonitor(
            (_, _) -> new CommitMonitor.Observation(response.join(), false, Set.of(), Set.of()),
            Duration.ofMillis(1),
            Thread::startVirtualThread)) {
      await().until(hanging.changes("calls").next()::hasOccurred);

      await().until(hanging.commits().next()::hasOccurred);
      await().until(hanging.commits().next()::hasOccurred);
    } finally {
      response.complete("7:7:");
    }
  }

  @Test
  void shouldSignalOnlyTheChangedTopic() {
    try (Database database = new Database(TestPostgres.databaseWithSchema())) {
      CommitMonitor real = manual(new CommitQuery(database));
      Predicate<String> wakes =
          sql -> {
            Change change = real.changes("queue").next();
            database.write(Sql.parse(sql)).update();
            real.poll();
            return change.hasOccurred();
          };

      assertThat(wakes.test("CREATE TABLE queue ()")).as("the first poll").isTrue();
      assertThat(
              wakes.test(
                  "CREATE TRIGGER log AFTER INSERT OR DELETE ON queue FOR EACH ROW EXECUTE FUNCTION log_change('queue')"))
          .isFalse();
      assertThat(wakes.test("DELETE FROM queue")).isFalse();
      assertThat(wakes.test("INSERT INTO queue SELECT FROM generate_series(1, 100)")).isTrue();
      assertThat(wakes.test("INSERT INTO change_log (topic) VALUES ('other')")).isFalse();
      assertThat(wakes.test("DELETE FROM queue")).isTrue();
      assertThat(
              database.query(Sql.parse("SELECT FROM change_log WHERE topic = 'queue'")).all(_ -> 1))
          .hasSize(2);
      assertThat(new CommitQuery(database).observe("another primary/3:3:", List.of()).isReset())
          .isTrue();
    }
  }

  @Test
  void shouldNotWakeQueueWhileItsTableIsEmpty() {
    try (Database database = new Database(TestPostgres.databaseWithSchema())) {
      CommitMonitor real = manual(new CommitQuery(database));
      ChangeSignal queue = real.commitsWhileNotEmpty("queue");
      Predicate<String> wakes =
          sql -> {
            Change change = queue.next();
            database.write(Sql.parse(sql)).update();
            real.poll();
            return change.hasOccurred();
          };

      assertThat(wakes.test("CREATE TABLE queue ()")).isTrue();
      assertThat(wakes.test("CREATE TABLE other ()")).isFalse();
      assertThat(wakes.test("INSERT INTO queue DEFAULT VALUES")).isTrue();
      assertThat(wakes.test("INSERT INTO other DEFAULT VALUES")).isTrue();
      assertThat(wakes.test("DELETE FROM queue")).isTrue();
      assertThat(wakes.test("DELETE FROM other")).isFalse();
    }
  }

  @Test
  void shouldSignalTransactionThatCommitsAfterNewerOne() {
    try (Database database = new Database(TestPostgres.databaseWithSchema())) {
      CommitMonitor real = manual(new CommitQuery(database));

      database.transact(
          "commit last",
          connection -> {
            Sql.parse("CREATE TABLE older ()").on(connection).update();
            database.write(Sql.parse("CREATE TABLE newer ()")).update();
            return signals(real);
          });

      assertThat(signals(real)).isTrue();
    }
  }
}
