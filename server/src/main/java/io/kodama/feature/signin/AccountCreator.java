package io.kodama.feature.signin;

import io.kodama.core.auth.AccountRules;
import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.password.PasswordHasher;
import io.kodama.feature.signin.password.PasswordResetCodes;
import io.kodama.feature.signin.password.PasswordService;
import io.kodama.feature.signin.password.PasswordService.HashResult;
import io.kodama.feature.signin.policy.SignInPolicy;
import io.kodama.feature.users.UserAdminStore;
import io.kodama.feature.users.UserAdminStore.Update;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates accounts on behalf of users, regardless of the registration policy. Thread-safe and
 * blocking.
 */
public final class AccountCreator {

  private static final Duration PASSWORD_QUEUE_TIMEOUT = Duration.ofSeconds(30);

  private final RegistrationStore registrations;
  private final UserAdminStore users;
  private final PasswordService passwords;
  private final LongSupplier ids;
  private final InstantSource clock;

  public AccountCreator(
      ChatDatabase database, SignInPolicy policy, LongSupplier ids, InstantSource clock) {
    this.registrations = new RegistrationStore(database);
    this.users = new UserAdminStore(database);
    this.passwords =
        new PasswordService(
            new PasswordHasher(1, PASSWORD_QUEUE_TIMEOUT),
            new UserStore(database),
            policy::minPasswordLength);
    this.ids = ids;
    this.clock = clock;
  }

  /** The result of creating an account. */
  public sealed interface Outcome {
    record Created(User user) implements Outcome {}

    record UsernameTaken() implements Outcome {}

    /**
     * @param reason a user-facing message
     */
    record Invalid(String reason) implements Outcome {}
  }

  /**
   * Creates an account.
   *
   * @param displayName null to use the username
   * @param password null for none, in which case the user sets it with a {@link PasswordResetCodes
   *     code}
   * @param admin whether to make the user an administrator; the first user with a password becomes
   *     one anyway
   */
  public Outcome createAccount(
      String name,
      @Nullable String displayName,
      @Nullable String password,
      boolean admin,
      Actor actor) {
    String username = AccountRules.newUsername(name).orElse(null);
    if (username == null) {
      return new Outcome.Invalid(
          "'%s' is not a valid username. Use 1 to 64 letters, digits, periods, underscores or hyphens, starting with a letter or digit."
              .formatted(name));
    }
    String effectiveName =
        displayName == null ? username : AccountRules.displayName(displayName).orElse(null);
    if (effectiveName == null) {
      return new Outcome.Invalid("The display name must have 1 to 64 visible characters.");
    }
    if (password == null) {
      return create(username, effectiveName, null, admin, actor);
    }
    if (!AccountRules.isValidPassword(password)) {
      return new Outcome.Invalid("The password must have 8 to 256 characters.");
    }
    return switch (passwords.hashNewPassword(password, username)) {
      case HashResult.Hashed(String hash) -> create(username, effectiveName, hash, admin, actor);
      case HashResult.TooShort tooShort -> new Outcome.Invalid(tooShort.reason());
      case HashResult.TooCommon() ->
          new Outcome.Invalid("This password is too common. Choose a stronger password.");
      case HashResult.Busy() -> new Outcome.Invalid("Hashing the password timed out. Try again.");
    };
  }

  private Outcome create(
      String username, String displayName, @Nullable String hash, boolean admin, Actor actor) {
    UserId id = new UserId(ids.getAsLong());
    NewUser user = new NewUser(id, username, displayName, hash, clock.instant());
    if (!(registrations.create(user, new RegistrationGrant.Open(), actor)
        instanceof RegistrationGrant.Outcome.Created(User created, _))) {
      return new Outcome.UsernameTaken();
    }
    if (!admin || created.admin()) {
      return new Outcome.Created(created);
    }
    Update change =
        new Update(Optional.empty(), Optional.empty(), Optional.of(true), Optional.empty());
    return users.update(id, change, actor, clock.instant())
            instanceof UserAdminStore.UpdateResult.Done(UserAdminStore.UserDetails person, _)
        ? new Outcome.Created(person.user())
        : new Outcome.Created(created);
  }
}
