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
 * The accounts that {@code --demo} makes, on a server that goes on without it: everybody knows
 * their password, and one of them may be the administrator. Whoever changed the password of one
 * owns it. Blocks, for a hash for each that has a password.
 */
public final class DemoAccounts {

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final UserStore users;
  private final InstantSource clock;

  public DemoAccounts(UserStore users, InstantSource clock) {
    this.users = users;
    this.clock = clock;
  }

  /**
   * Switches them off; what they wrote stays.
   *
   * @return those that were on
   */
  public List<User> switchOff() {
    List<Credentials> named =
        names().stream()
            .map(users::credentials)
            .flatMap(Optional::stream)
            .filter(credentials -> credentials.passwordHash() != null)
            .toList();
    if (named.isEmpty()) {
      return List.of();
    }
    PasswordHasher hasher = hasher();
    List<User> open =
        named.stream()
            .filter(
                found -> hasher.verify(DemoChat.PASSWORD, found.passwordHash()) == Verdict.MATCHES)
            .map(Credentials::user)
            .toList();
    open.forEach(user -> users.switchOff(user.userId(), clock.instant()));
    return open;
  }

  /** Those that are off, also since an earlier start: tokens that came of no sign-in may last. */
  public List<UserId> off() {
    return users.switchedOff(names()).stream().map(User::userId).toList();
  }

  /**
   * Switches on again what {@link #switchOff} has switched off. The first of them is administrator
   * again only where nobody else has registered.
   */
  public void switchOn() {
    List<User> off = users.switchedOff(names());
    if (off.isEmpty()) {
      return;
    }
    String hash = hasher().hash(DemoChat.PASSWORD).orElseThrow();
    off.forEach(
        user -> users.changePassword(user.userId(), hash, Credential.NONE, clock.instant()));
    if (users.search("", names().size() + 1).size() == off.size()) {
      users.makeAdmins(List.of(names().getFirst()), Actor.OPERATOR, clock.instant());
    }
  }

  private static List<String> names() {
    return DemoScript.STUDIO.people().stream().map(DemoScript.Person::username).toList();
  }

  /** Nobody else hashes yet. */
  private static PasswordHasher hasher() {
    return new PasswordHasher(1, PATIENCE);
  }
}
