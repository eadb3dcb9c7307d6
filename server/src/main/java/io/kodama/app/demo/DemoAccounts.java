package io.kodama.app.demo;

import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.Credentials;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.password.PasswordHasher;
import io.kodama.feature.signin.password.PasswordHasher.Verdict;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * Disables the accounts created by {@code --demo} when the server runs without that flag, because
 * their password is public and one may be the administrator. An account whose password was changed
 * is left untouched. Blocks for one password hash per account that has a password.
 */
public record DemoAccounts(UserStore users, InstantSource clock) {

  private static final Duration HASH_TIMEOUT = Duration.ofSeconds(30);

  /**
   * Disables the accounts. Their messages are kept.
   *
   * @return the accounts that were enabled
   */
  public List<User> disable() {
    List<Credentials> candidates =
        usernames().stream()
            .map(users::findCredentials)
            .flatMap(Optional::stream)
            .filter(credentials -> credentials.passwordHash() != null)
            .toList();
    if (candidates.isEmpty()) {
      return List.of();
    }
    PasswordHasher hasher = hasher();
    List<User> exposed =
        candidates.stream()
            .filter(
                found ->
                    hasher.verify(DemoSeeder.PASSWORD, found.passwordHash()) == Verdict.MATCHES)
            .map(Credentials::user)
            .toList();
    exposed.forEach(user -> users.disable(user.userId(), clock.instant()));
    return exposed;
  }

  /**
   * Returns all disabled accounts, including those from an earlier start, whose sessionless tokens
   * may still be valid.
   */
  public List<UserId> disabledUserIds() {
    return users.findDisabled(usernames()).stream().map(User::userId).toList();
  }

  /**
   * Re-enables the accounts that {@link #disable} disabled. The first becomes an administrator
   * again only if no other user has registered.
   */
  public void enable() {
    List<User> disabled = users.findDisabled(usernames());
    if (disabled.isEmpty()) {
      return;
    }
    String hash = hasher().hash(DemoSeeder.PASSWORD).orElseThrow();
    disabled.forEach(
        user -> users.changePassword(user.userId(), hash, Credential.NONE, clock.instant()));
    if (users.search("", usernames().size() + 1).size() == disabled.size()) {
      users.promoteToAdmin(List.of(usernames().getFirst()), Actor.OPERATOR, clock.instant());
    }
  }

  private static List<String> usernames() {
    return DemoScript.STUDIO.users().stream().map(DemoScript.DemoUser::username).toList();
  }

  /** No other hashing runs at this point of startup. */
  private static PasswordHasher hasher() {
    return new PasswordHasher(1, HASH_TIMEOUT);
  }
}
