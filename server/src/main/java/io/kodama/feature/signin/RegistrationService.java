package io.kodama.feature.signin;

import io.kodama.core.auth.AccountName;
import io.kodama.core.auth.SignInOrigin;
import io.kodama.core.rest.ApiException;
import io.kodama.core.store.Actor;
import io.kodama.core.user.Authentication;
import io.kodama.core.user.Authentication.Method;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.RegistrationGrant.Outcome;
import io.kodama.feature.signin.passkey.PasskeyService.PendingAccount;
import io.kodama.feature.signin.passkey.PasskeyStore.NewPasskey;
import io.kodama.feature.signin.password.PasswordService;
import io.kodama.feature.signin.password.PasswordService.HashResult;
import io.kodama.feature.signin.policy.PolicyViolation;
import io.kodama.feature.signin.policy.SignInPolicy;
import io.kodama.feature.signin.policy.SignInPolicy.AccountKind;
import io.kodama.feature.signin.policy.SignInRules;
import io.kodama.feature.signin.session.SessionService;
import io.kodama.feature.signin.session.SessionTokens;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Registers accounts with a password or a passkey. Names and passwords must already satisfy {@link
 * AccountRules}. A violation of the sign-in policy throws {@link ApiException}. Thread-safe and
 * blocking; call only on virtual threads.
 */
public record RegistrationService(
    RegistrationStore store,
    UserStore users,
    PasswordService passwords,
    SessionService sessions,
    SignInRules rules,
    LongSupplier ids,
    InstantSource clock) {

  boolean exists(String username) {
    return users.findCredentials(username).isPresent();
  }

  boolean hasNoAdmin() {
    return store.isGrantValid(new RegistrationGrant.FirstUser(), clock.instant());
  }

  /** Returns whether an account could be registered with this grant now. */
  boolean admits(RegistrationGrant grant) {
    if (!store.isGrantValid(grant, clock.instant())) {
      return false;
    }
    SignInPolicy policy = rules.policy();
    if (policy.ssoOnly()
        && policy.requiresSso(
            store.invitesGuest(grant, clock.instant()) ? AccountKind.GUEST : AccountKind.MEMBER)) {
      throw PolicyViolation.SSO_ONLY.toException();
    }
    return true;
  }

  /** Creates a user. The grant is checked before the password is hashed. */
  public RegistrationResult register(
      AccountName profile, String password, SignInOrigin origin, RegistrationGrant grant) {
    if (!admits(grant)) {
      return new RegistrationResult.NotAdmitted();
    }
    return withHash(
        password,
        profile.username(),
        hash -> create(newUser(new UserId(ids.getAsLong()), profile, hash), null, origin, grant));
  }

  /** Sets the first password of the imported account that has the invited address. */
  RegistrationResult claim(RegistrationGrant.Invited grant, String password, SignInOrigin origin) {
    AccountClaimStore claims = new AccountClaimStore(store.database());
    User user = claims.find(grant, clock.instant()).orElse(null);
    if (user == null) {
      return new RegistrationResult.NotAdmitted();
    }
    rules.requireLocalSignIn(user.userId());
    return withHash(
        password,
        user.username(),
        hash ->
            claims
                .claim(grant, user.userId(), hash, origin.network(), clock.instant())
                .<RegistrationResult>map(
                    rooms -> new RegistrationResult.Created(user, rooms, origin, Method.PASSWORD))
                .orElseGet(RegistrationResult.NotAdmitted::new));
  }

  private RegistrationResult withHash(
      String password, String username, Function<String, RegistrationResult> then) {
    return switch (passwords.hashNewPassword(password, username)) {
      case HashResult.Hashed(String hash) -> then.apply(hash);
      case HashResult.TooShort tooShort -> throw ApiException.invalid(tooShort.reason());
      case HashResult.TooCommon() -> new RegistrationResult.CommonPassword();
      case HashResult.Busy() -> new RegistrationResult.Busy();
    };
  }

  /** Creates a user with a passkey instead of a password. */
  RegistrationResult register(
      PendingAccount account, SignInOrigin origin, RegistrationGrant grant) {
    return admits(grant)
        ? create(
            newUser(account.userId(), account.profile(), null), account.passkey(), origin, grant)
        : new RegistrationResult.NotAdmitted();
  }

  private NewUser newUser(UserId id, AccountName profile, @Nullable String hash) {
    return new NewUser(id, profile.username(), profile.displayName(), hash, clock.instant());
  }

  private RegistrationResult create(
      NewUser user, @Nullable NewPasskey passkey, SignInOrigin origin, RegistrationGrant grant) {
    Method method = passkey == null ? Method.PASSWORD : Method.PASSKEY;
    return switch (store.create(
        user, null, passkey, grant, new Actor(user.userId(), null, origin.network()))) {
      case Outcome.Created(User created, List<RoomId> rooms) ->
          new RegistrationResult.Created(created, rooms, origin, method);
      case Outcome.AccountExists() -> new RegistrationResult.AccountExists();
      case Outcome.NameTaken() -> new RegistrationResult.UsernameTaken();
      case Outcome.NotAllowed(), Outcome.IdentityTaken() -> new RegistrationResult.NotAdmitted();
    };
  }

  /**
   * Starts the first session. Call it last, because it throws if the user must enroll a second
   * factor.
   */
  public SessionTokens signIn(RegistrationResult.Created created) {
    return sessions
        .start(
            created.user().userId(),
            created.origin(),
            Authentication.of(created.method(), clock.instant()))
        .orElseThrow(ApiException::userDeleted);
  }

  /** The result of a registration. */
  public sealed interface RegistrationResult {
    /**
     * The account exists, but has no session yet.
     *
     * @param rooms the rooms that the user has joined
     */
    record Created(User user, List<RoomId> rooms, SignInOrigin origin, Method method)
        implements RegistrationResult {}

    /** The registration grant is invalid or has expired. */
    record NotAdmitted() implements RegistrationResult {}

    /** A rejection that is independent of the registration grant. */
    sealed interface Rejected extends RegistrationResult {}

    record UsernameTaken() implements Rejected {}

    /** The invited address belongs to an account. */
    record AccountExists() implements Rejected {}

    /** The password is too common. */
    record CommonPassword() implements Rejected {}

    /** Too many passwords are being hashed. */
    record Busy() implements Rejected {}
  }
}
