package io.kodama.store;

import io.kodama.message.DeviceId;
import io.kodama.message.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Refresh tokens and API keys. Only hashes are kept; a token itself is never stored. */
public interface TokenStore {

  /**
   * Starts a family of refresh tokens: one sign-in on one device. False for a user who is
   * deactivated, a bot or unknown, and if the user's credentials were revoked meanwhile.
   */
  boolean startFamily(NewSignIn signIn, Instant now);

  /**
   * Exchanges a token for its successor. Since the answer may be lost on the way, the exchange can
   * be repeated for a moment, for another successor, until one of them is used. A token used again
   * at any other time revokes the whole family.
   */
  Rotation rotate(Exchange exchange);

  /** Revokes the family of a token; false when no such token. */
  boolean revokeFamily(TokenHash hash, Instant now);

  /** A user's sign-ins that last, the one used last first; at most 200. */
  List<SignIn> signIns(UserId user, Instant now);

  /** Revokes one of a user's sign-ins; false when the user has none like it that lasts. */
  boolean revokeSignIn(UserId user, long signInId, Instant now);

  /** The user's current {@link Standing#epoch}; 0 for a user who does not exist. */
  long epochOf(UserId user);

  /** Whether a user ever signed in from a network, as far back as sign-ins are kept. */
  boolean hasSignedInFrom(String username, String network);

  /** Whether a user ever signed in on a device, as far back as sign-ins are kept. */
  boolean hasSignedInOn(String username, DeviceId device);

  /** The sessions, bot tokens and recorded access tokens that were revoked at or after a time. */
  List<RevokedSignIn> revokedSince(Instant time);

  /**
   * Notes that something was used that is good once; false when it was before.
   *
   * @param until when it expires by itself, and this can be forgotten
   */
  boolean spend(TokenHash ticket, Instant until);

  /** What an API key may do. */
  enum Right {
    /** Whatever only reads. */
    READ,
    /** What people do, in their name. */
    WRITE,
    /** What administrators do. */
    MANAGE
  }

  /** Keeps a new key. Only a command does so, and the audit log says it. */
  void addApiKey(String name, TokenHash hash, Set<Right> rights, Instant now);

  /** The live key with this hash. */
  Optional<ApiKey> apiKey(TokenHash hash);

  List<ApiKey> apiKeys();

  /** Revokes by name; false when there is none alive. */
  boolean revokeApiKey(String name, Instant now);

  /**
   * A sign-in with its first refresh token.
   *
   * @param client what the client says it is, for the user to know it again
   * @param network the address it came from, as limits count it
   * @param epoch the user's {@link Standing#epoch} when the password was checked
   */
  record NewSignIn(
      long id,
      UserId userId,
      DeviceId deviceId,
      String client,
      String network,
      TokenHash hash,
      Instant expiresAt,
      long epoch) {}

  /**
   * A refresh token and what is wanted for it.
   *
   * @param next the successor
   * @param grace how long after a token was exchanged its exchange can be repeated
   */
  record Exchange(
      TokenHash hash, TokenHash next, Instant nextExpiresAt, Instant now, Duration grace) {}

  record SignIn(
      long id,
      DeviceId deviceId,
      String client,
      String network,
      Instant createdAt,
      Instant lastUsedAt) {}

  record RevokedSignIn(long id, Instant revokedAt) {}

  record ApiKey(
      long id, String name, Set<Right> rights, Instant createdAt, Optional<Instant> revokedAt) {}

  /** What came of {@link #rotate}. */
  sealed interface Rotation {
    record Rotated(long signInId, UserId userId, DeviceId deviceId) implements Rotation {}

    /** Unknown, expired, or of a sign-in that has ended. */
    record Unknown() implements Rotation {}

    /** Used before, and not just now: the family is revoked by this. */
    record Reused(UserId userId) implements Rotation {}
  }
}
