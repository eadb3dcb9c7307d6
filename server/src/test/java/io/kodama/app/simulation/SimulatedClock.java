package io.kodama.app.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.releases.DatabaseDump;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/** The time of a server and its PostgreSQL. It runs at normal speed, and can jump ahead. */
final class SimulatedClock implements InstantSource {

  /**
   * PostgreSQL calls a built-in function directly unless the planner inlines it, so the
   * replacements are plain SQL expressions.
   */
  private static final String REPLACE_FUNCTIONS =
      """
      CREATE SCHEMA simulation;
      CREATE TABLE simulation.clock AS SELECT interval '0' AS shift;
      CREATE FUNCTION simulation.shift() RETURNS interval LANGUAGE plpgsql STABLE
        AS 'BEGIN RETURN (SELECT shift FROM simulation.clock); END';
      CREATE FUNCTION simulation.real_time() RETURNS timestamptz LANGUAGE internal AS 'clock_timestamp';
      CREATE OR REPLACE FUNCTION pg_catalog.now() RETURNS timestamptz LANGUAGE sql STABLE
        AS 'SELECT transaction_timestamp() + simulation.shift()';
      CREATE OR REPLACE FUNCTION pg_catalog.clock_timestamp() RETURNS timestamptz LANGUAGE sql
        AS 'SELECT simulation.real_time() + simulation.shift()';
      """;

  private volatile long shiftSeconds;

  /** Call it before the server connects, because cached plans keep the original functions. */
  static void install(Connection database) throws SQLException {
    try (Statement sql = database.createStatement()) {
      sql.execute(REPLACE_FUNCTIONS);
    }
  }

  void jumpTo(Instant time, Connection database) throws SQLException {
    assertThat(time).isAfter(instant());
    long seconds = Duration.between(Instant.now(), time).toSeconds() + 1;
    try (Statement sql = database.createStatement()) {
      sql.execute("UPDATE simulation.clock SET shift = interval '1 s' * " + seconds);
    }
    shiftSeconds = seconds;
    assertThat(
            DatabaseDump.query(
                database, "SELECT least(now(), clock_timestamp()) >= '" + time + "'"))
        .as("PostgreSQL follows the clock")
        .containsExactly(List.of("t"));
  }

  @Override
  public Instant instant() {
    return Instant.now().plusSeconds(shiftSeconds);
  }
}
