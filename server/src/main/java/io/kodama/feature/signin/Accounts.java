package io.kodama.feature.signin;

import io.kodama.core.auth.AccessTokens;
import io.kodama.core.auth.AccountName;
import io.kodama.core.auth.AccountRules;
import io.kodama.core.auth.Origin;
import io.kodama.core.auth.Secrets;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.store.TokenHash;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.core.user.TokenStore;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.Credentials;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.Admission.Outcome;
import io.kodama.feature.signin.passkey.PasskeyStore.NewPasskey;
import io.kodama.feature.signin.password.PasswordHasher;
import io.kodama.feature.signin.password.Passwords;
import io.kodama.feature.signin.password.Passwords.Choice;
import io.kodama.feature.signin.password.ResetStore;
import io.kodama.feature.signin.session.Grant;
import io.kodama.feature.signin.session.Renewal;
import io.kodama.feature.signin.session.SignIns;
import io.kodama.feature.signin.twofactor.SecondSteps;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.config.AuthConfig;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles registration, sign-in, token refresh and sign-out. Names and passwords must already
 * satisfy {@link AccountRules}. Thread-safe and blocking; call only on virtual threads.
 */
public final class Accounts {

  private final UserStore users;
  private final RegistrationStore registrations;
  private final TokenStore tokens;
  private final ResetStore resets;
  private final AccessTokens accessTokens;
  private final Passwords passwords;
  private final SignIns signIns;
  private final SecondSteps secondSteps;
  private final LongSupplier ids;
  private final InstantSource clock;

  /**
   * @param ids generates system-wide unique ids for users and refresh token families
   */
  public Accounts(
      PostgresDatabase database,
      AccessTokens accessTokens,
      PasswordHasher hasher,
      AuthConfig config,
      LongSupplier ids,
      InstantSource clock) {
    this.users = new UserStore(database);
    this.registrations = new RegistrationStore(database);
    this.tokens = new TokenStore(database);
    this.resets = new ResetStore(database);
    this.accessTokens = accessTokens;
    this.passwords = new Passwords(hasher, users);
    this.signIns = new SignIns(users, tokens, accessTokens, config, ids, clock);
    this.secondSteps = new SecondSteps(database, accessTokens, config, ids, clock);
    this.ids = ids;
    this.clock = clock;
  }

  public boolean exists(String username) {
    return users.credentials(username).isPresent();
  }

  /** Returns whether an account could be registered with this grant now. */
  public boolean admits(Admission admission) {
    return registrations.admits(admission, clock.instant());
  }

  /** Creates a user and signs in, regardless of the registration policy. */
  public SignUp register(String username, String displayName, String password, Origin origin) {
    return register(new AccountName(username, displayName), password, origin, new Admission.Open());
  }

  /**
   * Creates a user and signs in. The registration grant is checked before the password is hashed.
   */
  public SignUp register(AccountName profile, String password, Origin origin, Admission admission) {
    if (!admits(admission)) {
      return new SignUp.NotAdmitted();
    }
    return switch (passwords.choose(password, profile.username())) {
      case Choice.Chosen(String hash) -> create(profile, hash, origin, admission);
      case Choice.Common() -> new SignUp.CommonPassword();
      case Choice.Busy() -> new SignUp.Busy();
    };
  }

  /** Creates a user with a passkey instead of a password, and signs in. */
  public SignUp register(
      UserId id, AccountName profile, NewPasskey passkey, Origin origin, Admission admission) {
    Instant now = clock.instant();
    return create(
        new NewUser(id, profile.username(), profile.displayName(), null, now),
        passkey,
        origin,
        admission);
  }

  private SignUp create(AccountName profile, String hash, Origin origin, Admission admission) {
    UserId id = new UserId(ids.getAsLong());
    return create(
        new NewUser(id, profile.username(), profile.displayName(), hash, clock.instant()),
        null,
        origin,
        admission);
  }

  private SignUp create(
      NewUser user, @Nullable NewPasskey passkey, Origin origin, Admission admission) {
    UserId id = user.userId();
    return switch (registrations.create(
        user, null, passkey, admission, new Actor(id, null, origin.network()))) {
      case Outcome.Created(User created, List<RoomId> rooms) ->
          signIns
              .begin(created, origin)
              .<SignUp>map(grant -> new SignUp.Granted(grant, rooms))
              .orElseGet(SignUp.NotAdmitted::new);
      case Outcome.NameTaken() -> new SignUp.NameTaken();
      case Outcome.NotAdmitted(), Outcome.IdentityTaken() -> new SignUp.NotAdmitted();
    };
  }

  public SignIn login(String username, String password, Origin origin) {
    Credentials credentials = users.credentials(username).orElse(null);
    return switch (passwords.check(password, credentials)) {
      case MATCHES ->
          enter(Objects.requireNonNull(credentials).user(), origin, credentials.epoch());
      case DIFFERS -> new SignIn.Refused(credentials != null);
      case BUSY -> new SignIn.Busy();
    };
  }

  private SignIn enter(User user, Origin origin, long epoch) {
    return secondSteps
        .ask(user, origin.device(), epoch)
        .<SignIn>map(SignIn.SecondStep::new)
        .orElseGet(
            () ->
                signIns
                    .begin(user, origin, epoch)
                    .<SignIn>map(SignIn.Granted::new)
                    .orElseGet(() -> new SignIn.Refused(true)));
  }

  /** Verifies the user's password. */
  public PasswordHasher.Verdict check(UserId id, String password) {
    return passwords.check(password, credentials(id).orElse(null));
  }

  /** Returns whether the user has a password. */
  public boolean hasPassword(UserId id) {
    return credentials(id).map(Credentials::passwordHash).isPresent();
  }

  /** Sets the first password of a user who has none, and revokes all other credentials. */
  public PasswordChange choosePassword(UserId id, String next, Credential kept) {
    return credentials(id)
        .filter(credentials -> credentials.passwordHash() == null)
        .map(credentials -> choosePassword(credentials.user(), next, kept))
        .orElse(PasswordChange.WRONG_PASSWORD);
  }

  private Optional<Credentials> credentials(UserId id) {
    return users.find(id).flatMap(user -> users.credentials(user.username()));
  }

  /**
   * Exchanges a refresh token. Reusing one revokes its whole family, unless the client is retrying
   * after a lost response.
   */
  public Renewal refresh(String refreshToken) {
    return signIns.renew(refreshToken);
  }

  /** Revokes the family of a refresh token. Does nothing for an unknown token. */
  public void logout(String refreshToken) {
    tokens.revokeFamily(Secrets.hash(refreshToken), clock.instant());
  }

  /** Returns the user's active sessions, most recently used first. */
  public List<TokenStore.SignIn> signIns(UserId user) {
    return tokens.signIns(user, clock.instant());
  }

  /** Revokes one of the user's sessions. Returns false if it does not exist. */
  public boolean signOut(UserId user, long signInId) {
    return tokens.revokeSignIn(user, signInId, clock.instant());
  }

  /** Returns whether the user has ever signed in from this network. */
  public boolean isKnown(String username, String network) {
    return tokens.hasSignedInFrom(username, network);
  }

  /** Returns whether the user has ever signed in on this device. */
  public boolean isKnown(String username, DeviceId device) {
    return tokens.hasSignedInOn(username, device);
  }

  /** Changes a password and revokes all of the user's credentials except the caller's. */
  public PasswordChange changePassword(UserId id, String current, String next, Credential kept) {
    Credentials credentials = credentials(id).orElse(null);
    return switch (passwords.check(current, credentials)) {
      case MATCHES -> choosePassword(Objects.requireNonNull(credentials).user(), next, kept);
      case DIFFERS -> PasswordChange.WRONG_PASSWORD;
      case BUSY -> PasswordChange.BUSY;
    };
  }

  /**
   * Sets a new password with a reset code, revokes all of the user's credentials and signs in. A
   * rejected password does not use up the code.
   */
  public Reset resetPassword(String code, String next, Origin origin) {
    TokenHash hash = Secrets.hash(code);
    Optional<User> user =
        resets
            .find(hash, clock.instant())
            .filter(link -> !accessTokens.isRevoked(link.issuer()))
            .map(ResetStore.Link::user);
    if (user.isEmpty()) {
      return new Reset.Refused();
    }
    return switch (passwords.choose(next, user.get().username())) {
      case Choice.Chosen(String chosen) ->
          resets
              .use(hash, chosen, origin.network(), clock.instant())
              .map(found -> signInAfterReset(found, origin))
              .orElseGet(Reset.Refused::new);
      case Choice.Common() -> new Reset.CommonPassword();
      case Choice.Busy() -> new Reset.Busy();
    };
  }

  private Reset signInAfterReset(User user, Origin origin) {
    accessTokens.refreshRevocations();
    return new Reset.Done(enter(user, origin, tokens.epochOf(user.userId())));
  }

  private PasswordChange choosePassword(User user, String next, Credential kept) {
    return switch (passwords.choose(next, user.username())) {
      case Choice.Chosen(String hash) -> {
        users.changePassword(user.userId(), hash, kept, clock.instant());
        accessTokens.refreshRevocations();
        yield PasswordChange.CHANGED;
      }
      case Choice.Common() -> PasswordChange.COMMON_PASSWORD;
      case Choice.Busy() -> PasswordChange.BUSY;
    };
  }

  /** The result of {@link #register}. */
  public sealed interface SignUp {

    /**
     * @param rooms the rooms joined through the invitation
     */
    record Granted(Grant grant, List<RoomId> rooms) implements SignUp {}

    /** The registration grant is invalid or has expired. */
    record NotAdmitted() implements SignUp {}

    /** A rejection that is independent of the registration grant. */
    sealed interface Refused extends SignUp {}

    record NameTaken() implements Refused {}

    /** The password is too common. */
    record CommonPassword() implements Refused {}

    /** Too many passwords are being hashed. */
    record Busy() implements Refused {}
  }

  /** The result of {@link #changePassword}. */
  public enum PasswordChange {
    CHANGED,
    /** The current password is wrong, or the user has none. */
    WRONG_PASSWORD,
    /** The new password is too common. */
    COMMON_PASSWORD,
    /** Too many passwords are being hashed. */
    BUSY
  }

  /** The result of {@link #resetPassword}. */
  public sealed interface Reset {

    /**
     * @param signIn the result of signing in with the new password
     */
    record Done(SignIn signIn) implements Reset {}

    /** The code is invalid or has expired. */
    record Refused() implements Reset {}

    /** The password is too common. */
    record CommonPassword() implements Reset {}

    /** Too many passwords are being hashed. */
    record Busy() implements Reset {}
  }

  /** The result of {@link #login}. */
  public sealed interface SignIn {
    record Granted(Grant grant) implements SignIn {}

    /**
     * The password is correct, but a two-factor code is also required.
     *
     * @param ticket for {@link SecondSteps#waiting}
     */
    record SecondStep(String ticket) implements SignIn {

      /** Omits the ticket. */
      @Override
      public String toString() {
        return "SecondStep[]";
      }
    }

    /** The username is unknown or the password is wrong. Only the operator may learn which. */
    record Refused(boolean userExists) implements SignIn {}

    /** Too many passwords are being hashed. */
    record Busy() implements SignIn {}
  }
}
