package io.kodama.core.settings;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditEvent;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.Actor;
import io.kodama.platform.config.RuntimeConfig;
import io.kodama.platform.config.RuntimeConfig.Stored;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The stored values of runtime settings. */
record RuntimeSettingsStore(Database database) {
  private static final Sql READ = Sql.of("read_runtime_settings");
  private static final Sql LOCK = Sql.of("lock_runtime_settings");
  private static final Sql PUT = Sql.of("put_runtime_setting");
  private static final Sql DELETE = Sql.of("delete_runtime_setting");

  Map<String, Stored> read() {
    return database.autocommit("read the runtime settings", RuntimeSettingsStore::read);
  }

  private static Map<String, Stored> read(Connection connection) throws SQLException {
    return READ.on(connection)
        .toMap(row -> row.getString(1), row -> new Stored(row.getString(2), row.getString(3)));
  }

  /**
   * Stores and audits a change. Returns false if the stored values are no longer {@code before}.
   */
  boolean compareAndSet(RuntimeConfig before, RuntimeConfig after, Actor actor, Instant now) {
    List<String> keys =
        Stream.concat(before.stored().keySet().stream(), after.stored().keySet().stream())
            .filter(key -> !Objects.equals(before.stored().get(key), after.stored().get(key)))
            .distinct()
            .sorted()
            .toList();
    return keys.isEmpty()
        || database.transact(
            "change the runtime settings",
            connection -> {
              LOCK.on(connection).run();
              if (!read(connection).equals(before.stored())) {
                return false;
              }
              for (String key : keys) {
                Stored value = after.stored().get(key);
                if (value == null) {
                  DELETE.on(connection).set("key", key).update();
                } else {
                  PUT.on(connection)
                      .set("key", key)
                      .set("value", value.text())
                      .set("destination", value.destination())
                      .update();
                }
              }
              new AuditLogWriter(connection, actor, now)
                  .add(toEvent(keys, visibleValues(before), visibleValues(after)));
              return true;
            });
  }

  private static AuditEvent toEvent(
      List<String> keys, Map<String, String> before, Map<String, String> after) {
    AuditEvent event = Action.SETTINGS_CHANGED.on("");
    for (String key : keys) {
      event =
          Objects.equals(before.get(key), after.get(key))
              ? event.changed(key)
              : event.changed(key, before.get(key), after.get(key));
    }
    return event;
  }

  /** Omits secrets, whose entries have no value. */
  private static Map<String, String> visibleValues(RuntimeConfig config) {
    return config.entries().stream()
        .filter(entry -> !entry.value().isEmpty())
        .collect(Collectors.toMap(entry -> entry.setting().key(), RuntimeConfig.Entry::value));
  }
}
