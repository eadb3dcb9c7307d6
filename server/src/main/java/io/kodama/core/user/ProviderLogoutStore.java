package io.kodama.core.user;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.TokenHash;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Ends sessions at the request of an identity provider. A logout also ends the sign-ins in
 * progress, so it is remembered in {@code spent_tickets}, where its expiry gives its time.
 */
public record ProviderLogoutStore(ChatDatabase database) {

  private static final Sql REVOKE_SESSIONS = Sql.of("revoke_provider_sessions");
  private static final Sql LOCK_FOR_LOGOUT = Sql.of("lock_for_logout");
  private static final Sql LOCK_FOR_SIGN_IN = Sql.of("lock_for_sign_in");
  private static final Sql REMEMBER = Sql.of("remember_logout");
  private static final Sql FIND = Sql.of("find_logout");
  private static final Sql LIST_SUBJECTS = Sql.of("list_subjects");

  /** Outlasts the consecutive tickets of one sign-in. */
  private static final Duration REMEMBERED_FOR = Duration.ofMinutes(30);

  /** The sessions that a logout ends, as in {@code revoke_provider_sessions}. */
  private enum Scope {
    SESSION,
    SUBJECT,
    SUBJECT_WITHOUT_SID;

    String key(String provider, String value) {
      return name() + " " + provider + " " + value;
    }
  }

  /**
   * A verified logout token. It has a subject, a session ID or both.
   *
   * @param provider the provider's ID in the settings
   * @param tokenId identifies the token, to detect a replay
   * @param acceptedUntil when the token starts to be rejected as expired
   */
  public record Logout(
      String provider,
      String issuer,
      @Nullable String subject,
      @Nullable String sessionId,
      TokenHash tokenId,
      Instant acceptedUntil) {}

  /**
   * Revokes the matching sessions, if there are any. Returns false if the token was used before.
   */
  public boolean apply(Logout logout, Instant now) {
    return database.transact(
        "apply a back-channel logout",
        connection -> {
          if (!TokenStore.CONSUME_TICKET
              .on(connection)
              .set("hash", logout.tokenId().value())
              .set("until", logout.acceptedUntil())
              .updateAny()) {
            return false;
          }
          remember(connection, logout, now);
          List<UserId> users =
              REVOKE_SESSIONS
                  .on(connection)
                  .set("provider", logout.provider())
                  .set("issuer", logout.issuer())
                  .set("subject", logout.subject())
                  .set("sid", logout.sessionId())
                  .set("now", now)
                  .all(row -> new UserId(row.getLong(1)));
          new AuditLogWriter(connection, now)
              .addAll(
                  users.stream()
                      .distinct()
                      .map(
                          user ->
                              Action.SIGNED_OUT
                                  .on(user)
                                  .with("reason", "back_channel_logout")
                                  .with("provider", logout.provider()))
                      .toList());
          return true;
        });
  }

  private static void remember(Connection connection, Logout logout, Instant now)
      throws SQLException {
    List<String> keys = new ArrayList<>();
    if (logout.sessionId() != null) {
      keys.add(Scope.SESSION.key(logout.provider(), logout.sessionId()));
    }
    if (logout.subject() != null) {
      Scope scope = logout.sessionId() == null ? Scope.SUBJECT : Scope.SUBJECT_WITHOUT_SID;
      keys.add(scope.key(logout.provider(), logout.subject()));
    }
    LOCK_FOR_LOGOUT.on(connection).set("provider", logout.provider()).run();
    REMEMBER
        .on(connection)
        .setTexts("keys", keys, key -> key)
        .set("until", now.plus(REMEMBERED_FOR))
        .update();
  }

  /**
   * Returns whether a recent logout, at or after a time, has ended a subject's session at the
   * provider.
   */
  public boolean hasEnded(String provider, String subject, @Nullable String sid, Instant since) {
    return database.autocommit(
        "find a back-channel logout",
        connection -> hasEnded(connection, provider, List.of(subject), sid, since));
  }

  private static boolean hasEnded(
      Connection connection,
      String provider,
      List<String> subjects,
      @Nullable String sid,
      Instant since)
      throws SQLException {
    List<String> keys = new ArrayList<>();
    subjects.forEach(subject -> keys.add(Scope.SUBJECT.key(provider, subject)));
    if (sid == null) {
      subjects.forEach(subject -> keys.add(Scope.SUBJECT_WITHOUT_SID.key(provider, subject)));
    } else {
      keys.add(Scope.SESSION.key(provider, sid));
    }
    return FIND.on(connection)
        .setTexts("keys", keys, key -> key)
        .set("until", since.plus(REMEMBERED_FOR))
        .exists();
  }

  /**
   * Returns whether no logout forbids a new session, and delays logouts until the transaction ends.
   */
  static boolean admits(Connection connection, TokenStore.NewSession session, Instant since)
      throws SQLException {
    String provider = session.authentication().provider();
    if (provider == null) {
      return true;
    }
    LOCK_FOR_SIGN_IN.on(connection).set("provider", provider).run();
    List<String> subjects =
        LIST_SUBJECTS.on(connection).set("user_id", session.userId()).all(row -> row.getString(1));
    return !hasEnded(
        connection, provider, subjects, session.authentication().providerSessionId(), since);
  }
}
