package io.kodama.store;

import io.kodama.message.RoomId;
import io.kodama.message.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The long-lived credentials of users, across all kinds. Any thread; blocks. */
public interface CredentialStore {

  /**
   * Records access tokens so that they can be listed and revoked, and audits each.
   *
   * @param tokens each with an owner, whose id is the token's
   * @throws RevokedCredentialException if the actor's own credential was revoked
   */
  void addAccessTokens(List<Credential> tokens, Instant expiresAt, Actor by, Instant now);

  /**
   * Lists unexpired credentials, the newest first and password reset links last.
   *
   * @throws UnknownCursorException if the cursor did not come from an earlier page
   */
  Slice<Entry> list(UserId user, @Nullable String cursor, int limit, Instant now);

  /** One of the credentials that {@link #list} returns. */
  Optional<Entry> find(UserId user, long id, Instant now);

  /** Revokes one of the user's credentials other than a webhook, and audits that. */
  void revoke(UserId user, long id, Actor by, Instant now);

  /**
   * Revokes every token, link, invitation and ticket that a user owns or issued, and audits that.
   *
   * @param kept the user's own credential that stays valid, or {@link Credential#NONE}
   * @throws RevokedCredentialException if {@code kept} was already revoked
   */
  void revokeAll(UserId user, Credential kept, Actor by, Instant now);

  enum Kind {
    SESSION,
    ACCESS_TOKEN,
    MCP_TOKEN,
    BOT_TOKEN,
    INVITATION,
    PASSWORD_RESET,
    INCOMING_WEBHOOK,
    OUTGOING_WEBHOOK
  }

  /**
   * A credential without its secret.
   *
   * @param name a label: the client of a session, an invited address, the host of an outgoing
   *     webhook, or the name that its owner chose
   * @param roomId of a webhook
   * @param issuer what it depends on besides its owner
   */
  record Entry(
      Kind kind,
      long id,
      @Nullable String name,
      @Nullable RoomId roomId,
      Instant createdAt,
      @Nullable Instant expiresAt,
      @Nullable Instant lastUsedAt,
      Credential issuer) {}
}
