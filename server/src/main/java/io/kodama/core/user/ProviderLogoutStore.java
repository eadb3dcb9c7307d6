package io.kodama.core.user;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.TokenHash;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Ends sessions at the request of an identity provider. */
public record ProviderLogoutStore(ChatDatabase database) {

  private static final Sql REVOKE_SESSIONS = Sql.of("revoke_provider_sessions");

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
}
