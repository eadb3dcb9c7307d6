package io.kodama.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Tag("cluster")
@Tag("cluster")
@Requires(Program.POSTGRESQL)
class PostgresGroupIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String SELECT_WORDS = "SELECT string_agg(word, ' ' ORDER BY word) FROM said";

  @TempDir Path folder;

  private static void insert(PostgresServer server, String word) {
    server.sql("INSERT INTO said VALUES ('" + word + "')", TIMEOUT);
  }

  private static void awaitRows(PostgresServer server, String words) {
    await().until(() -> server.sql(SELECT_WORDS, TIMEOUT).strip().equals(words));
  }

  @Test
  void shouldKeepAllCommitsAndOnePrimaryAcrossPromotions() {
    try (PostgresGroup group = PostgresGroup.temporary(folder)) {
      group.start();
      PostgresServer first = group.primary();
      first.sql("CREATE TABLE said (word text)", TIMEOUT);
      insert(first, "a");
      PostgresServer stoppedStandby = group.member("postgres-3");
      stoppedStandby.kill();
      insert(first, "b"); // one standby is enough

      assertThatThrownBy(group::promote)
          .isInstanceOf(LocalClusterException.class)
          .hasMessageStartingWith("postgres-3 may have commits");
      stoppedStandby.start();
      first.kill();
      PostgresServer second = group.promote();
      assertThat(second.sql(SELECT_WORDS, TIMEOUT).strip()).isEqualTo("a b");
      insert(second, "c");

      second.kill();
      second.start(); // restarts as the primary
      first.start(); // restarts as a standby of its successor
      insert(second, "d");
      group.members().forEach(member -> awaitRows(member, "a b c d"));
      assertThatThrownBy(() -> insert(first, "x")).hasMessageContaining("read-only");
    }
  }
}
