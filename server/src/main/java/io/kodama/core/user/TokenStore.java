package io.kodama.core.user;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.audit.AuditScope;
import io.kodama.core.store.AccountStatus;
import io.kodama.core.store.TokenHash;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Refresh tokens. Only their hashes are stored. */
public record TokenStore(ChatDatabase database) {

  private static final Sql INSERT_SESSION = Sql.of("insert_session");
  private static final Sql REVOKE_FAMILY_BY_TOKEN = Sql.of("revoke_family_by_token");
  private static final Sql LIST_SESSIONS = Sql.of("list_sessions");
  private static final Sql REVOKE_SESSION = Sql.of("revoke_session");
  private static final Sql GET_USER_EPOCH = Sql.of("get_user_epoch");
  private static final Sql SIGNED_IN_FROM = Sql.of("has_signed_in_from");
  private static final Sql SIGNED_IN_ON = Sql.of("has_signed_in_on");
  private static final Sql FIND_REVOKED = Sql.of("find_revoked");
  private static final Sql LIST_REVOKED_SINCE = Sql.of("list_revoked_since");
  static final Sql CONSUME_TICKET = Sql.of("consume_ticket");

  /**
   * Starts a refresh token family, which is one session on one device. Returns false if the user is
   * deactivated, a bot or unknown, or if the user's credentials were revoked concurrently.
   */
  public boolean createSession(NewSession session, Instant now) {
    return createSession(session, session.authentication().at(), now);
  }

  /**
   * Also returns false if the identity provider has ended its session since the sign-in started.
   */
  public boolean createSession(NewSession session, Instant startedAt, Instant now) {
    return database.transact(
        "start token family",
        connection -> {
          if (!ProviderLogoutStore.admits(connection, session, startedAt)) {
            return false;
          }
          boolean inserted =
              INSERT_SESSION
                  .on(connection)
                  .set("family_id", session.id())
                  .set("user_id", session.userId())
                  .set("device_id", session.deviceId().value())
                  .set("client", session.client())
                  .set("network", session.network())
                  .set("epoch", session.epoch())
                  .set("method", session.authentication().method())
                  .set("authenticated_at", session.authentication().at())
                  .set("provider", session.authentication().provider())
                  .set("provider_session_id", session.authentication().providerSessionId())
                  .set("now", now)
                  .updateAny();
          if (!inserted) {
            return false;
          }
          RefreshTokenRotation.insert(
              connection, session.hash(), session.id(), session.expiresAt());
          audit(connection, Action.SIGNED_IN, session.userId(), now);
          return true;
        });
  }

  /**
   * Exchanges a refresh token for its successor. Because the response may be lost, the exchange can
   * be repeated during a grace period, each time for a new successor, until one of them is used.
   * Any other reuse revokes the whole family.
   */
  public RotationResult rotate(RotationRequest exchange) {
    return database.transact(
        "rotate token",
        connection -> {
          RotationResult result = RefreshTokenRotation.rotate(connection, exchange);
          if (result instanceof RotationResult.Reused(UserId user)) {
            new AuditLogWriter(connection, exchange.now())
                .add(Action.SIGNED_OUT.on(user).with("reason", "token_reused"));
          }
          return result;
        });
  }

  /** Revokes the family of a token. Returns false if the token is unknown or already revoked. */
  public boolean revokeFamily(TokenHash hash, Instant now) {
    return database.transact(
        "revoke token family",
        connection -> {
          Optional<UserId> user =
              REVOKE_FAMILY_BY_TOKEN
                  .on(connection)
                  .set("now", now)
                  .set("hash", hash.value())
                  .one(row -> new UserId(row.getLong(1)));
          if (user.isPresent()) {
            audit(connection, Action.SIGNED_OUT, user.get(), now);
          }
          return user.isPresent();
        });
  }

  /** Returns up to 200 active sessions of a user, most recently used first. */
  public List<Session> listSessions(UserId user, Instant now) {
    return database
        .query(LIST_SESSIONS)
        .set("user_id", user)
        .set("now", now)
        .all(Query.mapTo(Session.class));
  }

  /** Revokes a session. Returns false if the user has no such active session. */
  public boolean revokeSession(UserId user, long sessionId, Action action, Instant now) {
    return database.transact(
        "revoke a session",
        connection -> {
          boolean revoked =
              REVOKE_SESSION
                  .on(connection)
                  .set("now", now)
                  .set("user_id", user)
                  .set("family_id", sessionId)
                  .updateAny();
          if (revoked) {
            audit(connection, action, user, now);
          }
          return revoked;
        });
  }

  private static void audit(Connection connection, Action action, UserId user, Instant now)
      throws SQLException {
    new AuditLogWriter(connection, AuditScope.currentActorOr(user), now).add(action.on(user));
  }

  /** Returns the user's current {@link AccountStatus#epoch}, or 0 if the user does not exist. */
  public long getEpoch(UserId user) {
    return database.autocommit("read a credential epoch", connection -> getEpoch(connection, user));
  }

  /** Returns the user's epoch, or 0 if the user is null or does not exist. */
  public static long getEpoch(Connection connection, @Nullable UserId user) throws SQLException {
    if (user == null) {
      return 0;
    }
    return GET_USER_EPOCH.on(connection).set("user_id", user).one(row -> row.getLong(1)).orElse(0L);
  }

  /** Returns whether any retained session of the user was created from this network. */
  public boolean hasSignedInFrom(String username, String network) {
    return hasSignedIn(SIGNED_IN_FROM, username, network);
  }

  /** Returns whether any retained session of the user was created on this device. */
  public boolean hasSignedInOn(String username, DeviceId device) {
    return hasSignedIn(SIGNED_IN_ON, username, device.value());
  }

  private boolean hasSignedIn(Sql sql, String username, String origin) {
    return database
        .query(sql)
        .set("username", SqlValues.nameKey(username))
        .set("place", origin)
        .single(row -> row.getBoolean(1));
  }

  /**
   * Returns the sessions, bot tokens and recorded access tokens that were revoked at or after a
   * time.
   */
  public List<RevokedSession> listRevokedSince(Instant time) {
    return database.query(LIST_REVOKED_SINCE).set("time", time).all(TokenStore::readRevoked);
  }

  /** Returns those of these sessions and tokens that are revoked. */
  public List<RevokedSession> findRevoked(List<Long> ids) {
    return ids.isEmpty()
        ? List.of()
        : database.query(FIND_REVOKED).setLongs("ids", ids, id -> id).all(TokenStore::readRevoked);
  }

  private static RevokedSession readRevoked(ResultSet row) throws SQLException {
    return new RevokedSession(row.getLong(1), SqlValues.instant(row, 2));
  }

  /**
   * Consumes a single-use ticket. Returns false if it was already used.
   *
   * @param until when the ticket expires and its record can be deleted
   */
  public boolean consumeTicket(TokenHash ticket, Instant until) {
    return database
        .query(CONSUME_TICKET)
        .set("hash", ticket.value())
        .set("until", until)
        .updateAny();
  }

  /**
   * A new session with its first refresh token.
   *
   * @param client the client's self-description, shown so that the user can recognize the session
   * @param network the client's address, grouped in the same way as for rate limits
   * @param epoch the user's {@link AccountStatus#epoch} when the password was checked
   */
  public record NewSession(
      long id,
      UserId userId,
      DeviceId deviceId,
      String client,
      String network,
      TokenHash hash,
      Instant expiresAt,
      long epoch,
      Authentication authentication) {}

  /**
   * A request to rotate a refresh token.
   *
   * @param next the successor
   * @param grace how long after an exchange the exchange can be repeated
   */
  public record RotationRequest(
      TokenHash hash, TokenHash next, Instant nextExpiresAt, Instant now, Duration grace) {}

  public record Session(
      long id,
      DeviceId deviceId,
      String client,
      String network,
      Instant createdAt,
      Instant lastUsedAt) {}

  public record RevokedSession(long id, Instant revokedAt) {}

  /** The result of {@link #rotate}. */
  public sealed interface RotationResult {
    record Rotated(long sessionId, UserId userId, DeviceId deviceId) implements RotationResult {}

    /** The token is unknown or expired, or its session has ended. */
    record Unknown() implements RotationResult {}

    /** The token was reused outside the grace period, so its family is now revoked. */
    record Reused(UserId userId) implements RotationResult {}
  }
}
