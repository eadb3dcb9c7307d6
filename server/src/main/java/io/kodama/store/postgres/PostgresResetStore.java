package io.kodama.store.postgres;

import io.kodama.message.UserId;
import io.kodama.store.Actor;
import io.kodama.store.AuditStore.Action;
import io.kodama.store.Credential;
import io.kodama.store.ResetStore;
import io.kodama.store.TokenHash;
import io.kodama.store.UserStore.User;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;

/** Codes for a new password on PostgreSQL. */
public final class PostgresResetStore implements ResetStore {

  private static final Sql INSERT = Sql.of("resets", "insert_reset");
  private static final Sql FIND = Sql.of("resets", "user_of_reset");
  private static final Sql TAKE = Sql.of("resets", "take_reset");

  private final PostgresDatabase database;

  public PostgresResetStore(PostgresDatabase database) {
    this.database = database;
  }

  @Override
  public boolean add(UserId user, TokenHash code, Instant expiresAt, Actor by, Instant now) {
    return database.transact(
        "add a code for a new password",
        connection -> {
          long epoch = PostgresTokenStore.epochOf(connection, by.userId());
          try (Query statement = INSERT.on(connection)) {
            statement.set("issuer", by.credential().delegatedTo(user, epoch).encode());
            statement.set("hash", code.value());
            statement.set("now", now);
            statement.set("expires_at", expiresAt);
            statement.set("user_id", user.value());
            if (statement.update() == 0) {
              return false;
            }
          }
          new AuditLog(connection, by, now).add(Action.RESET_MADE, user.toString());
          return true;
        });
  }

  @Override
  public Optional<Link> find(TokenHash code, Instant now) {
    return database.autocommit(
        "find a code for a new password", connection -> link(connection, FIND, code, now));
  }

  private static Optional<Link> link(Connection connection, Sql sql, TokenHash code, Instant now)
      throws SQLException {
    try (Query statement = sql.on(connection)) {
      statement.set("hash", code.value());
      statement.set("now", now);
      return statement.one(row -> new Link(Rows.user(row), Credential.parse(row.getString(6))));
    }
  }

  @Override
  public Optional<User> use(TokenHash code, String passwordHash, String address, Instant now) {
    return database.transact(
        "set a new password",
        connection -> {
          Optional<User> user = link(connection, TAKE, code, now).map(Link::user);
          if (user.isPresent()) {
            UserId id = user.get().userId();
            PostgresUserStore.changePassword(connection, id, passwordHash, Credential.NONE, now);
            new AuditLog(connection, new Actor(id, null, address), now)
                .add(Action.PASSWORD_RESET, id.toString());
          }
          return user;
        });
  }
}
