package io.kodama.core.user;

import io.kodama.core.audit.AuditLog;
import io.kodama.core.audit.AuditStore.Action;
import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.platform.config.TeamChoices;
import io.kodama.platform.config.TeamConfig.Circle;
import io.kodama.platform.config.TeamConfig.Registration;
import io.kodama.platform.config.TeamConfig.RuledBy;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The server-wide settings that administrators can change. */
public final class SettingsStore {

  // Stores the server-wide settings in a single-row PostgreSQL table.

  private static final Sql READ = Sql.of("team_settings", "read_settings");
  private static final Sql LOCK = Sql.of("team_settings", "lock_settings");
  private static final Sql SET = Sql.of("team_settings", "set_settings");

  private static final Sql END_REQUESTS = Sql.of("team_settings", "end_requests");

  private final PostgresDatabase database;

  public SettingsStore(PostgresDatabase database) {
    this.database = database;
  }

  public TeamChoices read() {
    return database.autocommit("read the server's settings", connection -> read(connection, READ));
  }

  /** Updates the settings that are present and keeps the others. */
  public void change(TeamChoices choices, Actor by, Instant now) {
    database.transact(
        "change the server's settings",
        connection -> {
          TeamChoices before = read(connection, LOCK);
          TeamChoices after = choices.or(before);
          if (!after.equals(before)) {
            write(connection, after);
            if (!after.registration().equals(before.registration())
                || !after.emailDomains().equals(before.emailDomains())) {
              endRequests(connection);
            }
            new AuditLog(connection, by, now)
                .add(Action.SETTINGS_CHANGED, "", after.changesTo(before));
          }
          return true;
        });
  }

  private static TeamChoices read(Connection connection, Sql sql) throws SQLException {
    try (Query statement = sql.on(connection)) {
      return statement.one(SettingsStore::choices).orElse(TeamChoices.NONE);
    }
  }

  private static TeamChoices choices(ResultSet row) throws SQLException {
    return new TeamChoices(
        Optional.ofNullable(row.getString(1)),
        word(row.getString(2)).map(Registration::valueOf),
        word(row.getString(3)).map(Circle::valueOf),
        word(row.getString(4)).map(Circle::valueOf),
        Optional.ofNullable(SqlValues.longOrNull(row, 5)).map(Duration::ofSeconds),
        Optional.ofNullable(SqlValues.longOrNull(row, 6)),
        Optional.ofNullable(SqlValues.longOrNull(row, 7)).map(Math::toIntExact),
        word(row.getString(8)).map(RuledBy::valueOf),
        domains(row.getArray(9)),
        Optional.ofNullable(SqlValues.longOrNull(row, 10)),
        Optional.ofNullable(SqlValues.longOrNull(row, 11)));
  }

  private static Optional<List<String>> domains(@Nullable Array domains) throws SQLException {
    return domains == null ? Optional.empty() : Optional.of(List.of((String[]) domains.getArray()));
  }

  private static void endRequests(Connection connection) throws SQLException {
    try (Query statement = END_REQUESTS.on(connection)) {
      statement.update();
    }
  }

  private static Optional<String> word(@Nullable String text) {
    return Optional.ofNullable(text).map(word -> word.toUpperCase(Locale.ROOT));
  }

  private static void write(Connection connection, TeamChoices choices) throws SQLException {
    try (Query statement = SET.on(connection)) {
      statement.set("name", choices.name().orElse(null));
      statement.set("registration", choices.registration().map(SqlValues::word).orElse(null));
      statement.set("invites", choices.invites().map(SqlValues::word).orElse(null));
      statement.set("emoji", choices.emoji().map(SqlValues::word).orElse(null));
      statement.setOrNull(
          "edit_window_s", choices.editWindow().map(Duration::toSeconds).orElse(null));
      statement.setOrNull("max_file_size", choices.maxFileSize().orElse(null));
      statement.setOrNull(
          "retention_days", choices.retentionDays().map(Integer::longValue).orElse(null));
      statement.set("room_retention", choices.roomRetention().map(SqlValues::word).orElse(null));
      statement.setOrNull("file_quota", choices.fileQuota().orElse(null));
      statement.setOrNull("file_quota_per_person", choices.fileQuotaPerPerson().orElse(null));
      Optional<List<String>> domains = choices.emailDomains();
      if (domains.isPresent()) {
        statement.setTexts("email_domains", domains.get(), domain -> domain);
      } else {
        statement.set("email_domains", (String) null);
      }
      statement.update();
    }
  }
}
