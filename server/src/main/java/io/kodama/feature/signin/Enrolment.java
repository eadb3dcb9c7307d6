package io.kodama.feature.signin;

import io.kodama.core.auth.AccountRules;
import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.password.PasswordHasher;
import io.kodama.feature.signin.password.Passwords;
import io.kodama.feature.signin.password.Passwords.Choice;
import io.kodama.feature.signin.password.ResetCodes;
import io.kodama.feature.users.PeopleStore;
import io.kodama.feature.users.PeopleStore.Change;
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
public final class Enrolment {

  private static final Duration PASSWORD_WAIT = Duration.ofSeconds(30);

  private final RegistrationStore registrations;
  private final PeopleStore people;
  private final Passwords passwords;
  private final LongSupplier ids;
  private final InstantSource clock;

  public Enrolment(PostgresDatabase database, LongSupplier ids, InstantSource clock) {
    this.registrations = new RegistrationStore(database);
    this.people = new PeopleStore(database);
    this.passwords = new Passwords(new PasswordHasher(1, PASSWORD_WAIT), new UserStore(database));
    this.ids = ids;
    this.clock = clock;
  }

  /** The result of creating an account. */
  public sealed interface Outcome {
    record Made(User user) implements Outcome {}

    record NameTaken() implements Outcome {}

    /**
     * @param reason a user-facing message
     */
    record Invalid(String reason) implements Outcome {}
  }

  /**
   * Creates an account.
   *
   * @param displayName null to use the username
   * @param password null for none, in which case the user sets it with a {@link ResetCodes code}
   * @param admin whether to make the user an administrator; the first user with a password becomes
   *     one anyway
   */
  public Outcome make(
      String name,
      @Nullable String displayName,
      @Nullable String password,
      boolean admin,
      Actor by) {
    String username = AccountRules.newUsername(name).orElse(null);
    if (username == null) {
      return new Outcome.Invalid(
          "'%s' cannot be a user name: 1 to 64 letters, digits and . _ - are, beginning with a letter or digit"
              .formatted(name));
    }
    String shown =
        displayName == null ? username : AccountRules.displayName(displayName).orElse(null);
    if (shown == null) {
      return new Outcome.Invalid("a display name has 1 to 64 characters that can be seen");
    }
    if (password == null) {
      return create(username, shown, null, admin, by);
    }
    if (!AccountRules.isPassword(password)) {
      return new Outcome.Invalid("a password has 8 to 256 characters");
    }
    return switch (passwords.choose(password, username)) {
      case Choice.Chosen(String hash) -> create(username, shown, hash, admin, by);
      case Choice.Common() ->
          new Outcome.Invalid("this password is among the first that anybody would try");
      case Choice.Busy() -> new Outcome.Invalid("the password could not be hashed in time");
    };
  }

  private Outcome create(
      String username, String displayName, @Nullable String hash, boolean admin, Actor by) {
    UserId id = new UserId(ids.getAsLong());
    NewUser user = new NewUser(id, username, displayName, hash, clock.instant());
    if (!(registrations.create(user, new Admission.Open(), by)
        instanceof Admission.Outcome.Created(User created, _))) {
      return new Outcome.NameTaken();
    }
    if (!admin || created.admin()) {
      return new Outcome.Made(created);
    }
    Change change =
        new Change(Optional.empty(), Optional.empty(), Optional.of(true), Optional.empty());
    return people.change(id, change, by, clock.instant())
            instanceof PeopleStore.Outcome.Done(PeopleStore.Person person, _)
        ? new Outcome.Made(person.user())
        : new Outcome.Made(created);
  }
}
