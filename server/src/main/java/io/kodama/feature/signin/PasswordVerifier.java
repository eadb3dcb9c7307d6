package io.kodama.feature.signin;

import io.kodama.core.auth.AccountRules;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.Credentials;
import io.kodama.feature.signin.PasswordDirectory.Result;
import io.kodama.feature.signin.password.PasswordHasher.Verdict;
import io.kodama.feature.signin.password.PasswordService;
import io.kodama.feature.signin.policy.SignInPolicy;
import io.kodama.feature.signin.policy.SignInRules;
import io.kodama.model.UserId;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a password locally or in the {@link PasswordDirectory}, whichever is responsible for the
 * account. Thread-safe and blocking.
 */
record PasswordVerifier(
    UserStore users,
    PasswordService passwords,
    SignInRules rules,
    Supplier<Optional<PasswordDirectory>> directory) {
  /**
   * @param account the account that the login identifies, if any
   */
  record Verification(Verdict verdict, @Nullable Credentials account) {}

  boolean isManaged(UserId user) {
    return directoryOf(user).isPresent();
  }

  /**
   * A local account needs no directory, so it works during an outage. The directory never receives
   * its password, or any attempt with its username.
   *
   * @param login a username, an email address, or a login of the directory
   */
  Verification authenticate(String login, String password, Consumer<String> rateLimit) {
    PasswordDirectory external = directory.get().orElse(null);
    Optional<String> email = AccountRules.email(login);
    Optional<String> username =
        AccountRules.username(login).or(() -> email.flatMap(users::findUsernameByEmail));
    if (email.isPresent() && (username.isPresent() || external == null)) {
      // An unknown address is limited too, so that the limit does not reveal an account.
      rateLimit.accept(username.orElse(email.get()));
    }
    Credentials account = username.flatMap(users::findCredentials).orElse(null);
    SignInPolicy policy = rules.policy();
    if (account == null ? policy.ssoOnly() : policy.requiresSso(account.user(), account.guest())) {
      // Takes as long as a wrong password, and keeps the directory from creating an account.
      return new Verification(passwords.verify(password, null), account);
    }
    if (external == null && username.isEmpty() && email.isEmpty()) {
      return new Verification(Verdict.DIFFERS, null);
    }
    if (external == null) {
      return new Verification(passwords.verify(password, account), account);
    }
    boolean isLocal =
        account != null
            && account.passwordHash() != null
            && !external.manages(account.user().userId());
    // Always hashes, because a fast response would reveal that there is no such local account.
    Credentials local = isLocal ? account : null;
    Verdict verdict = passwords.verify(password, local);
    // An entry of the directory can have the same address as a local account.
    boolean asksDirectory = !isLocal || (email.isPresent() && !policy.ssoOnly());
    return verdict == Verdict.DIFFERS && asksDirectory
        ? toVerification(external.authenticate(login, password, rateLimit))
        : new Verification(verdict, local);
  }

  Verdict verify(UserId user, String password) {
    return directoryOf(user)
        .map(external -> toVerification(external.verify(user, password)).verdict())
        .orElseGet(() -> passwords.verify(password, credentials(user).orElse(null)));
  }

  Optional<Credentials> credentials(UserId id) {
    return users
        .find(id)
        .flatMap(user -> users.findCredentials(user.username()))
        .filter(found -> found.user().userId().equals(id)); // a directory can rename users
  }

  private Optional<PasswordDirectory> directoryOf(UserId user) {
    return directory.get().filter(external -> external.manages(user));
  }

  private Verification toVerification(Result result) {
    return switch (result) {
      case Result.Accepted(UserId user) -> {
        Credentials account = credentials(user).orElse(null);
        yield new Verification(account == null ? Verdict.DIFFERS : Verdict.MATCHES, account);
      }
      case Result.Rejected rejected ->
          new Verification(
              Verdict.DIFFERS,
              Optional.ofNullable(rejected.username())
                  .flatMap(users::findCredentials)
                  .orElse(null));
      case Result.Unavailable() -> new Verification(Verdict.BUSY, null);
    };
  }
}
