package io.kodama.store;

import io.kodama.message.UserId;
import io.kodama.store.UserStore.User;
import java.time.Instant;
import java.util.Optional;

/** Codes with which somebody chooses a new password, known by their hash. */
public interface ResetStore {

  /** Keeps a new code; false when there is no such user. */
  boolean add(UserId user, TokenHash code, Instant expiresAt, Actor by, Instant now);

  /** Whose password a code sets, as long as it is good. */
  Optional<Link> find(TokenHash code, Instant now);

  /**
   * Sets the password of the code's user, and revokes all of the user's credentials, in one
   * transaction. Nothing for a code that is not good, or not any more.
   *
   * @param address of the client
   */
  Optional<User> use(TokenHash code, String passwordHash, String address, Instant now);

  /**
   * A password reset link.
   *
   * @param issuer the administrator or API key that created it, if any
   */
  record Link(User user, Credential issuer) {}
}
