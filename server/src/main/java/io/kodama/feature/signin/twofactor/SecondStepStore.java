package io.kodama.feature.signin.twofactor;

import io.kodama.core.audit.AuditLog;
import io.kodama.core.audit.AuditStore.Action;
import io.kodama.core.store.Actor;
import io.kodama.core.store.TokenHash;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Who is asked for a code after their password, and by what it is known. */
public final class SecondStepStore {

  private static final Sql FIND = Sql.of("second_steps", "find_second_step");
  private static final Sql DELETE = Sql.of("second_steps", "delete_second_step");
  private static final Sql INSERT = Sql.of("second_steps", "insert_second_step");
  private static final Sql INSERT_RECOVERY = Sql.of("second_steps", "insert_recovery_codes");
  private static final Sql USE_CODE = Sql.of("second_steps", "use_code");
  private static final Sql USE_RECOVERY = Sql.of("second_steps", "use_recovery_code");

  private final PostgresDatabase database;

  public SecondStepStore(PostgresDatabase database) {
    this.database = database;
  }

  /** Nothing for who is asked for none. */
  public Optional<SecondStep> find(UserId user) {
    return database.autocommit(
        "find a second step",
        connection -> {
          try (Query statement = FIND.on(connection)) {
            statement.set("user_id", user.value());
            return statement.one(row -> new SecondStep(row.getString(1), row.getInt(2)));
          }
        });
  }

  /**
   * Asks a user for codes from now on, in the place of earlier ones.
   *
   * @param lastCode the time step of the code that proved that the app works
   */
  public void turnOn(
      UserId user, String secret, long lastCode, List<TokenHash> recovery, Actor by, Instant now) {
    database.transact(
        "turn a second step on",
        connection -> {
          delete(connection, user);
          try (Query statement = INSERT.on(connection)) {
            statement.set("user_id", user.value());
            statement.set("secret", secret);
            statement.set("last_code", lastCode);
            statement.set("now", now);
            statement.update();
          }
          try (Query statement = INSERT_RECOVERY.on(connection)) {
            statement.set("user_id", user.value());
            statement.setTexts("hashes", recovery, TokenHash::value);
            statement.update();
          }
          new AuditLog(connection, by, now).add(Action.SECOND_STEP_ON, user.toString());
          return true;
        });
  }

  /** Asks for none any more; false when none were asked for. */
  public boolean turnOff(UserId user, Actor by, Instant now) {
    return database.transact(
        "turn a second step off",
        connection -> {
          boolean was = delete(connection, user);
          if (was) {
            new AuditLog(connection, by, now).add(Action.SECOND_STEP_OFF, user.toString());
          }
          return was;
        });
  }

  private static boolean delete(Connection connection, UserId user) throws SQLException {
    try (Query statement = DELETE.on(connection)) {
      statement.set("user_id", user.value());
      return statement.update() > 0;
    }
  }

  /** Uses the code of a time step; false when it, or a later one, was used before. */
  public boolean useCode(UserId user, long timeStep) {
    return database.autocommit(
        "use a code",
        connection -> {
          try (Query statement = USE_CODE.on(connection)) {
            statement.set("user_id", user.value());
            statement.set("code", timeStep);
            return statement.update() > 0;
          }
        });
  }

  /** Uses a recovery code up; false when there is none like it. */
  public boolean useRecoveryCode(UserId user, TokenHash code, Actor by, Instant now) {
    return database.transact(
        "use a recovery code",
        connection -> {
          try (Query statement = USE_RECOVERY.on(connection)) {
            statement.set("user_id", user.value());
            statement.set("hash", code.value());
            if (statement.update() == 0) {
              return false;
            }
          }
          new AuditLog(connection, by, now).add(Action.RECOVERY_CODE_USED, user.toString());
          return true;
        });
  }

  /**
   * @param secret shared with the app, in base 32
   * @param recoveryCodes how many are left
   */
  public record SecondStep(String secret, int recoveryCodes) {

    /** Without the secret. */
    @Override
    public String toString() {
      return "SecondStep[recoveryCodes=" + recoveryCodes + "]";
    }
  }
}
