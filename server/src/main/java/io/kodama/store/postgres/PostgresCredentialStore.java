package io.kodama.store.postgres;

import io.kodama.message.RoomId;
import io.kodama.message.UserId;
import io.kodama.store.Actor;
import io.kodama.store.AuditStore.Action;
import io.kodama.store.Credential;
import io.kodama.store.CredentialStore;
import io.kodama.store.Slice;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** See {@link CredentialStore}. */
public final class PostgresCredentialStore implements CredentialStore {

  private static final Sql INSERT = Sql.of("credentials", "insert_issued_tokens");
  private static final Sql LIST = Sql.of("credentials", "list_credentials");
  private static final Sql REVOKE = Sql.of("credentials", "revoke_one");

  private final PostgresDatabase database;

  public PostgresCredentialStore(PostgresDatabase database) {
    this.database = database;
  }

  @Override
  public void addAccessTokens(List<Credential> tokens, Instant expiresAt, Actor by, Instant now) {
    List<UserId> owners = tokens.stream().map(token -> token.users().getFirst()).toList();
    database.transact(
        "record access tokens",
        connection -> {
          new AuditLog(connection, by, now)
              .addAll(Action.TOKEN_ISSUED, owners, "expires at " + expiresAt);
          try (Query statement = INSERT.on(connection)) {
            statement.setLongs("token_ids", tokens, Credential::id);
            statement.setLongs("user_ids", owners, UserId::value);
            statement.setTexts("issuers", tokens, token -> token.withOwner(null).encode());
            statement.set("now", now);
            statement.set("expires_at", expiresAt);
            return statement.update();
          }
        });
  }

  @Override
  public Slice<Entry> list(UserId user, @Nullable String cursor, int limit, Instant now) {
    return Keyset.slice(read(user, Keyset.before(cursor), limit + 1, now), limit, Entry::id);
  }

  @Override
  public Optional<Entry> find(UserId user, long id, Instant now) {
    return read(user, id + 1, 1, now).stream().filter(entry -> entry.id() == id).findAny();
  }

  private List<Entry> read(UserId user, long before, int limit, Instant now) {
    return database.autocommit(
        "list credentials",
        connection -> {
          try (Query statement = LIST.on(connection)) {
            statement.set("user_id", user.value());
            statement.set("now", now);
            statement.set("before", before);
            statement.set("limit", limit);
            return statement.all(PostgresCredentialStore::entry);
          }
        });
  }

  private static Entry entry(ResultSet row) throws SQLException {
    Long room = Rows.longOrNull(row, 4);
    return new Entry(
        Kind.valueOf(row.getString(1).toUpperCase(Locale.ROOT)),
        row.getLong(2),
        row.getString(3),
        room == null ? null : new RoomId(room),
        Rows.instant(row, 5),
        Rows.instantOrNull(row, 6),
        Rows.instantOrNull(row, 7),
        Credential.parse(row.getString(8)));
  }

  @Override
  public void revoke(UserId user, long id, Actor by, Instant now) {
    database.transact(
        "revoke a credential",
        connection -> {
          try (Query statement = REVOKE.on(connection)) {
            statement.set("user_id", user.value());
            statement.set("id", id);
            statement.set("now", now);
            statement.run();
          }
          new AuditLog(connection, by, now)
              .add(Action.CREDENTIAL_REVOKED, user.toString(), Long.toString(id));
          return true;
        });
  }

  @Override
  public void revokeAll(UserId user, Credential kept, Actor by, Instant now) {
    database.transact(
        "revoke all credentials",
        connection -> {
          CredentialRevocation.revokeAll(connection, user, kept, now);
          new AuditLog(connection, by, now).add(Action.SIGN_IN_ENDED, user.toString());
          return true;
        });
  }
}
