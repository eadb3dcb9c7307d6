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
@Requires(Program.POSTGRESQL)
class PostgresGroupIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String SAID = "SELECT string_agg(word, ' ' ORDER BY word) FROM said";

  @TempDir Path folder;

  private static void say(PostgresServer server, String word) {
    server.sql("INSERT INTO said VALUES ('" + word + "')", TIMEOUT);
  }

  private static void awaitSaid(PostgresServer server, String words) {
    await().until(() -> server.sql(SAID, TIMEOUT).strip().equals(words));
  }

  @Test
  void shouldKeepEveryCommitThroughPromotionsAndHaveOnePrimaryOnly() {
    try (PostgresGroup group = PostgresGroup.temporary(folder)) {
      group.start();
      PostgresServer first = group.primary();
      first.sql("CREATE TABLE said (word text)", TIMEOUT);
      say(first, "a");
      PostgresServer away = group.member("postgres-3");
      away.kill();
      say(first, "b"); // one standby is enough

      assertThatThrownBy(group::promote)
          .isInstanceOf(LocalFailure.class)
          .hasMessageStartingWith("postgres-3 may hold commits");
      away.start();
      first.kill();
      PostgresServer second = group.promote();
      assertThat(second.sql(SAID, TIMEOUT).strip()).isEqualTo("a b");
      say(second, "c");

      second.kill();
      second.start(); // restarts as the primary
      first.start(); // restarts as a standby of its successor
      say(second, "d");
      group.members().forEach(member -> awaitSaid(member, "a b c d"));
      assertThatThrownBy(() -> say(first, "x")).hasMessageContaining("read-only");
    }
  }
}
