package io.kodama.feature.mcp;

import io.kodama.core.audit.AuditLog;
import io.kodama.core.audit.AuditStore.Action;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.store.TokenHash;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The access tokens that users create for MCP clients. Thread-safe; calls block. */
public final class AssistantStore {

  /** The maximum number of tokens per user. */
  public static final int MOST = 20;

  private static final Sql INSERT = Sql.of("assistants", "insert_assistant");
  private static final Sql LIST = Sql.of("assistants", "list_assistants");
  private static final Sql FIND = Sql.of("assistants", "find_assistant");
  private static final Sql USE = Sql.of("assistants", "use_assistant");
  private static final Sql DELETE = Sql.of("assistants", "delete_assistant");

  private final PostgresDatabase database;

  public AssistantStore(PostgresDatabase database) {
    this.database = database;
  }

  /** Stores a new token. Returns false if the user already has {@link #MOST}. */
  public boolean add(Assistant assistant, TokenHash token, Actor by) {
    return database.transact(
        "let an assistant in",
        connection -> {
          try (Query statement = INSERT.on(connection)) {
            statement.set("token_id", assistant.id());
            statement.set("hash", token.value());
            statement.set("user_id", assistant.userId().value());
            statement.set("name", assistant.name());
            statement.set("now", assistant.createdAt());
            statement.set("issuer", assistant.issuer().encode());
            statement.set("expires_at", assistant.expiresAt());
            statement.set("most", MOST);
            if (statement.update() == 0) {
              return false;
            }
          }
          new AuditLog(connection, by, assistant.createdAt())
              .add(Action.ASSISTANT_ADDED, assistant.userId().toString(), assistant.name());
          return true;
        });
  }

  public List<Assistant> list(UserId user) {
    return database.autocommit(
        "list assistants",
        connection -> {
          try (Query statement = LIST.on(connection)) {
            statement.set("user_id", user.value());
            return statement.all(AssistantStore::assistant);
          }
        });
  }

  /** Finds a token by its hash. Returns empty if its user may no longer sign in. */
  public Optional<Assistant> find(TokenHash token) {
    return database.autocommit(
        "find an assistant",
        connection -> {
          try (Query statement = FIND.on(connection)) {
            statement.set("hash", token.value());
            return statement.one(AssistantStore::assistant);
          }
        });
  }

  private static Assistant assistant(ResultSet row) throws SQLException {
    return new Assistant(
        row.getLong(1),
        new UserId(row.getLong(2)),
        row.getString(3),
        SqlValues.instant(row, 4),
        SqlValues.instantOrNull(row, 5),
        Credential.parse(row.getString(6)),
        SqlValues.instantOrNull(row, 7));
  }

  /** Records the time of last use. */
  public void use(long id, Instant now) {
    database.transact(
        "note the use of an assistant",
        connection -> {
          try (Query statement = USE.on(connection)) {
            statement.set("token_id", id);
            statement.set("now", now);
            return statement.update();
          }
        });
  }

  /** Revokes a token. Returns false if the user has no such token. */
  public boolean remove(long id, UserId user, Actor by, Instant now) {
    return database.transact(
        "shut an assistant out",
        connection -> {
          try (Query statement = DELETE.on(connection)) {
            statement.set("token_id", id);
            statement.set("user_id", user.value());
            if (statement.update() == 0) {
              return false;
            }
          }
          new AuditLog(connection, by, now).add(Action.ASSISTANT_REMOVED, user.toString());
          return true;
        });
  }

  /**
   * An MCP token without its secret.
   *
   * @param usedAt the last use, accurate to the hour; null if never used
   * @param issuer the administrators and API key behind the credential that created it
   * @param expiresAt null if it does not expire
   */
  public record Assistant(
      long id,
      UserId userId,
      String name,
      Instant createdAt,
      @Nullable Instant usedAt,
      Credential issuer,
      @Nullable Instant expiresAt) {}
}
