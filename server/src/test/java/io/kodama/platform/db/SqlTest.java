package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SqlTest {

  @Test
  void shouldMapEachParameterOccurrenceAndIgnoreCasts() {
    Sql sql = Sql.parse("SELECT :b::bigint FROM t WHERE a = :a AND b > :b AND c = '0/0'::pg_lsn");

    assertThat(sql.text())
        .isEqualTo("SELECT ?::bigint FROM t WHERE a = ? AND b > ? AND c = '0/0'::pg_lsn");
    assertThat(sql.indexes()).isEqualTo(Map.of("a", List.of(2), "b", List.of(1, 3)));
  }

  @Test
  void shouldContinueNumberingInCombinedStatements() {
    Sql both = Sql.combine(Sql.parse("DELETE FROM t WHERE a = :a"), Sql.parse("SELECT :b, :a"));

    assertThat(both.text()).isEqualTo("DELETE FROM t WHERE a = ?;\nSELECT ?, ?");
    assertThat(both.indexes()).isEqualTo(Map.of("a", List.of(1, 3), "b", List.of(2)));
  }

  @Test
  void shouldReportMissingStatement() {
    assertThatThrownBy(() -> Sql.of(Database.class, "no_such_statement"))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("no_such_statement")
        .hasMessageContaining("Database.sql");
  }
}
