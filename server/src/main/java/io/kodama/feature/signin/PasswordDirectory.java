package io.kodama.feature.signin;

import io.kodama.model.UserId;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An external directory that verifies the passwords of the accounts that it manages. Thread-safe
 * and blocking.
 */
public interface PasswordDirectory {
  /** Returns whether the directory manages this account, which then has no local password. */
  boolean manages(UserId user);

  /**
   * Verifies a password, and creates the account at its first sign-in.
   *
   * @param login any text that the user typed as the username
   * @param rateLimit called with the account's username before the password is verified, because
   *     many logins can match one account; may throw
   */
  Result authenticate(String login, String password, Consumer<String> rateLimit);

  /** Verifies the password of a managed account. */
  Result verify(UserId user, String password);

  /** The result of verifying a password. */
  sealed interface Result {
    record Accepted(UserId user) implements Result {}

    /**
     * @param username the account's username, or null if there is no account
     */
    record Rejected(@Nullable String username) implements Result {}

    /** The directory is unreachable or overloaded. */
    record Unavailable() implements Result {}
  }
}
