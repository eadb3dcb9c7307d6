package io.kodama.core.user;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditEvent;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.model.UserId;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.config.TeamConfig.PermittedUsers;
import io.kodama.platform.config.TeamConfig.RegistrationPolicy;
import io.kodama.platform.config.TeamConfig.RoomOverridePolicy;
import io.kodama.platform.config.TeamOverrides;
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
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The server-wide settings that administrators can change. They are stored in a single-row table.
 */
public record TeamSettingsStore(ChatDatabase database) {

  private static final Sql READ = Sql.of("read_settings");
  private static final Sql READ_WITH_USER = Sql.of("read_settings_with_user");
  private static final Sql LOCK = Sql.of("lock_settings");
  private static final Sql UPDATE_SETTINGS = Sql.of("update_settings");

  private static final Sql LINK_PREVIEWS_ENABLED = Sql.of("link_previews_enabled");
  private static final Sql SET_LINK_PREVIEWS = Sql.of("set_link_previews");
  private static final Sql FIND_MEETING_URL_TEMPLATE = Sql.of("find_meeting_url_template");
  private static final Sql SET_MEETING_URL_TEMPLATE = Sql.of("set_meeting_url_template");
  private static final Sql GET_AUDIT_RETENTION = Sql.of("get_audit_retention");
  private static final Sql SET_AUDIT_RETENTION = Sql.of("set_audit_retention");
  private static final Sql REVOKE_SELF_REGISTRATIONS = Sql.of("revoke_self_registrations");

  public TeamOverrides read() {
    return database.autocommit("read the server's settings", connection -> read(connection, READ));
  }

  public record WithUser(UserProfile user, TeamOverrides settings) {}

  /** Also reads a user's profile, because each connecting client needs both. */
  public Optional<WithUser> readWithUser(UserId user) {
    return database
        .query(READ_WITH_USER)
        .set("user_id", user)
        .one(
            row ->
                new WithUser(
                    new UserProfile(UserStore.readUser(row), ProfileStore.readProfile(row)),
                    readOverrides(row)));
  }

  /** Updates the settings that are present and keeps the others. */
  public void update(TeamOverrides overrides, Actor by, Instant now) {

    database.transact(
        "change the server's settings",
        connection -> {
          TeamOverrides before = read(connection, LOCK);
          TeamOverrides after = overrides.or(before);
          if (!after.equals(before)) {
            write(connection, after);
            if (!after.registration().equals(before.registration())
                || !after.emailDomains().equals(before.emailDomains())) {
              revokeSelfRegistrations(connection);
            }
            new AuditLogWriter(connection, by, now).add(toEvent(before, after));
          }
          return true;
        });
  }

  public boolean linkPreviewsEnabled() {
    return database.query(LINK_PREVIEWS_ENABLED).exists();
  }

  /** Not part of {@link TeamOverrides}, so that an import never enables outbound requests. */
  public void setLinkPreviews(boolean enabled, Actor by, Instant now) {
    database.transact(
        "turn link previews on or off",
        connection -> {
          if (SET_LINK_PREVIEWS.on(connection).set("enabled", enabled).updateAny()) {
            new AuditLogWriter(connection, by, now)
                .add(
                    Action.SETTINGS_CHANGED
                        .on("")
                        .withDetail("link_previews: " + enabled)
                        .changed("link_previews", !enabled, enabled));
          }
          return true;
        });
  }

  public Optional<MeetingUrlTemplate> findMeetingUrlTemplate() {
    return database
        .query(FIND_MEETING_URL_TEMPLATE)
        .one(row -> new MeetingUrlTemplate(row.getString(1)));
  }

  /** Not part of {@link TeamOverrides}, so that an import never sends meetings to another site. */
  public void setMeetingUrlTemplate(Optional<MeetingUrlTemplate> template, Actor by, Instant now) {
    String text = template.map(MeetingUrlTemplate::text).orElse(null);
    database.transact(
        "set the meeting link template",
        connection -> {
          LOCK.on(connection).run();
          String before =
              FIND_MEETING_URL_TEMPLATE.on(connection).one(row -> row.getString(1)).orElse(null);
          if (SET_MEETING_URL_TEMPLATE.on(connection).set("template", text).updateAny()) {
            new AuditLogWriter(connection, by, now)
                .add(
                    Action.SETTINGS_CHANGED
                        .on("")
                        .withDetail("meeting_url_template: " + Objects.toString(text, "none"))
                        .changed("meeting_url_template", before, text));
          }
          return true;
        });
  }

  /** Returns the days after which audit log entries expire, or 0 if they never do. */
  public int auditRetentionDays() {
    return database.query(GET_AUDIT_RETENTION).single(row -> row.getInt(1));
  }

  public void setAuditRetentionDays(int days, Actor by, Instant now) {
    database.transact(
        "set the retention period of the audit log",
        connection -> {
          LOCK.on(connection).run();
          int before = GET_AUDIT_RETENTION.on(connection).single(row -> row.getInt(1));
          if (before != days) {
            SET_AUDIT_RETENTION.on(connection).set("days", days).update();
            new AuditLogWriter(connection, by, now)
                .add(Action.SETTINGS_CHANGED.on("").changed("audit_retention_days", before, days));
          }
          return true;
        });
  }

  private static AuditEvent toEvent(TeamOverrides stored, TeamOverrides updated) {
    TeamConfig before = TeamConfig.DEFAULT.with(stored);
    TeamConfig after = TeamConfig.DEFAULT.with(updated);
    return Action.SETTINGS_CHANGED
        .on("")
        .withDetail(updated.describeChangesFrom(stored))
        .changed("name", before.name(), after.name())
        .changed("registration", before.registration(), after.registration())
        .changed("invites", before.invites(), after.invites())
        .changed("emoji", before.emoji(), after.emoji())
        .changed("edit_window_s", before.editWindow().toSeconds(), after.editWindow().toSeconds())
        .changed("max_file_size", before.maxFileSize(), after.maxFileSize())
        .changed("retention_days", before.retentionDays(), after.retentionDays())
        .changed("room_retention", before.roomRetention(), after.roomRetention())
        .changed("email_domains", before.emailDomains(), after.emailDomains())
        .changed("file_quota", before.fileQuota(), after.fileQuota())
        .changed("file_quota_per_person", before.fileQuotaPerPerson(), after.fileQuotaPerPerson())
        .changed("offline_storage", before.offlineStorage(), after.offlineStorage());
  }

  private static TeamOverrides read(Connection connection, Sql sql) throws SQLException {
    return sql.on(connection).one(TeamSettingsStore::readOverrides).orElse(TeamOverrides.NONE);
  }

  private static TeamOverrides readOverrides(ResultSet row) throws SQLException {
    return new TeamOverrides(
        Optional.ofNullable(row.getString("name")),
        toEnumName(row.getString("registration")).map(RegistrationPolicy::valueOf),
        toEnumName(row.getString("invites")).map(PermittedUsers::valueOf),
        toEnumName(row.getString("emoji")).map(PermittedUsers::valueOf),
        Optional.ofNullable(SqlValues.longOrNull(row, "edit_window_s")).map(Duration::ofSeconds),
        Optional.ofNullable(SqlValues.longOrNull(row, "max_file_size")),
        Optional.ofNullable(SqlValues.longOrNull(row, "retention_days")).map(Math::toIntExact),
        toEnumName(row.getString("room_retention")).map(RoomOverridePolicy::valueOf),
        readDomains(row.getArray("email_domains")),
        Optional.ofNullable(SqlValues.longOrNull(row, "file_quota")),
        Optional.ofNullable(SqlValues.longOrNull(row, "file_quota_per_person")),
        Optional.ofNullable(row.getObject("offline_storage", Boolean.class)));
  }

  private static Optional<List<String>> readDomains(@Nullable Array domains) throws SQLException {
    return domains == null ? Optional.empty() : Optional.of(List.of((String[]) domains.getArray()));
  }

  private static void revokeSelfRegistrations(Connection connection) throws SQLException {
    REVOKE_SELF_REGISTRATIONS.on(connection).update();
  }

  private static Optional<String> toEnumName(@Nullable String text) {
    return Optional.ofNullable(text).map(value -> value.toUpperCase(Locale.ROOT));
  }

  private static void write(Connection connection, TeamOverrides overrides) throws SQLException {
    Optional<List<String>> domains = overrides.emailDomains();
    Query statement =
        UPDATE_SETTINGS
            .on(connection)
            .set("name", overrides.name().orElse(null))
            .set(
                "registration", overrides.registration().map(SqlValues::toColumnValue).orElse(null))
            .set("invites", overrides.invites().map(SqlValues::toColumnValue).orElse(null))
            .set("emoji", overrides.emoji().map(SqlValues::toColumnValue).orElse(null))
            .setOrNull(
                "edit_window_s", overrides.editWindow().map(Duration::toSeconds).orElse(null))
            .setOrNull("max_file_size", overrides.maxFileSize().orElse(null))
            .setOrNull(
                "retention_days", overrides.retentionDays().map(Integer::longValue).orElse(null))
            .set(
                "room_retention",
                overrides.roomRetention().map(SqlValues::toColumnValue).orElse(null))
            .setOrNull("file_quota", overrides.fileQuota().orElse(null))
            .setOrNull("file_quota_per_person", overrides.fileQuotaPerPerson().orElse(null))
            .set("offline_storage", overrides.offlineStorage().map(Object::toString).orElse(null));
    if (domains.isPresent()) {
      statement.setTexts("email_domains", domains.get(), domain -> domain);
    } else {
      statement.set("email_domains", (String) null);
    }
    statement.update();
  }
}
