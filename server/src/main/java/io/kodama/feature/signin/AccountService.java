package io.kodama.feature.signin;

import io.kodama.core.audit.Action;
import io.kodama.core.auth.AccessTokens;
import io.kodama.core.auth.AccountRules;
import io.kodama.core.auth.Secrets;
import io.kodama.core.auth.SignInOrigin;
import io.kodama.core.auth.SignInTickets;
import io.kodama.core.rest.ApiException;
import io.kodama.core.store.Credential;
import io.kodama.core.store.TokenHash;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.user.Authentication;
import io.kodama.core.user.TokenStore;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.Credentials;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.password.PasswordHasher;
import io.kodama.feature.signin.password.PasswordResetStore;
import io.kodama.feature.signin.password.PasswordService;
import io.kodama.feature.signin.password.PasswordService.HashResult;
import io.kodama.feature.signin.policy.SignInRules;
import io.kodama.feature.signin.session.PendingSignIn;
import io.kodama.feature.signin.session.RefreshResult;
import io.kodama.feature.signin.session.SessionService;
import io.kodama.feature.signin.session.SessionTokens;
import io.kodama.feature.signin.twofactor.TwoFactorService;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Handles passwords, sign-in, token refresh and sign-out. A violation of the sign-in policy throws
 * {@link ApiException}. New passwords must already satisfy {@link AccountRules}. Thread-safe and
 * blocking; call only on virtual threads.
 */
public final class AccountService {

  private final UserStore users;

  private final TokenStore tokens;
  private final PasswordResetStore resets;
  private final AccessTokens accessTokens;
  private final SignInTickets tickets;
  private final PasswordService passwords;
  private final PasswordVerifier verifier;
  private final SessionService sessions;
  private final TwoFactorService twoFactor;
  private final SignInRules rules;
  private final InstantSource clock;

  AccountService(
      ChatDatabase database,
      AccessTokens accessTokens,
      PasswordService passwords,
      SessionService sessions,
      SignInRules rules,
      InstantSource clock,
      Supplier<Optional<PasswordDirectory>> directory) {
    this.users = new UserStore(database);

    this.tokens = new TokenStore(database);
    this.resets = new PasswordResetStore(database);
    this.accessTokens = accessTokens;
    this.tickets = accessTokens.tickets(tokens);
    this.passwords = passwords;
    this.verifier = new PasswordVerifier(users, passwords, rules, directory);
    this.sessions = sessions;
    this.twoFactor = new TwoFactorService(database, accessTokens, sessions, rules, clock);
    this.rules = rules;
    this.clock = clock;
  }

  /** See {@link PasswordDirectory#authenticate} for the login and the rate limit. */
  SignInResult login(
      String login, String password, SignInOrigin origin, Consumer<String> rateLimit) {
    var verification = verifier.authenticate(login, password, rateLimit);
    Credentials credentials = verification.account();
    return switch (verification.verdict()) {
      case MATCHES ->
          completeSignIn(
              Objects.requireNonNull(credentials).user(),
              origin,
              byPassword(),
              credentials.epoch());
      case DIFFERS ->
          new SignInResult.Rejected(credentials == null ? "" : credentials.user().username());
      case BUSY -> new SignInResult.Busy();
    };
  }

  private Authentication byPassword() {
    return Authentication.of(Authentication.Method.PASSWORD, clock.instant());
  }

  /** Starts a session after the first factor, or requests the second factor if the user has one. */
  SignInResult completeSignIn(
      User user, SignInOrigin origin, Authentication authentication, long epoch) {
    return twoFactor
        .challenge(new PendingSignIn(user.userId(), origin.device(), epoch, authentication))
        .<SignInResult>map(SignInResult.TwoFactorRequired::new)
        .orElseGet(
            () ->
                sessions
                    .start(user.userId(), origin, authentication, epoch)
                    .<SignInResult>map(SignInResult.Granted::new)
                    .orElseGet(() -> new SignInResult.Rejected(user.username())));
  }

  /** Verifies the user's password. */
  public PasswordHasher.Verdict verifyPassword(UserId id, String password) {
    return verifier.verify(id, password);
  }

  /** Returns whether the user has a password. */
  public boolean hasPassword(UserId id) {
    return verifier.credentials(id).map(Credentials::passwordHash).isPresent() || isManaged(id);
  }

  /** Sets the first password of a user who has none, and revokes all other credentials. */
  public PasswordChangeResult setPassword(
      UserId id, String newPassword, Credential currentCredential) {
    return verifier
        .credentials(id)
        .filter(credentials -> credentials.passwordHash() == null)
        .map(credentials -> setPassword(credentials.user(), newPassword, currentCredential))
        .orElse(PasswordChangeResult.WRONG_PASSWORD);
  }

  /** Returns whether the user's password is managed by a directory and cannot be changed here. */
  boolean isManaged(UserId id) {
    return verifier.isManaged(id);
  }

  /**
   * Exchanges a refresh token. Reusing one revokes its whole family, unless the client is retrying
   * after a lost response.
   */
  public RefreshResult refresh(String refreshToken) {
    return sessions.refresh(refreshToken);
  }

  /** Revokes the family of a refresh token. Does nothing for an unknown token. */
  public void logout(String refreshToken) {
    tokens.revokeFamily(Secrets.hash(refreshToken), clock.instant());
  }

  /** Returns the user's active sessions, most recently used first. */
  public List<TokenStore.Session> listSessions(UserId user) {
    return tokens.listSessions(user, clock.instant());
  }

  /** Revokes one of the user's sessions. Returns false if it does not exist. */
  public boolean revokeSession(UserId user, long sessionId, Action action) {
    return tokens.revokeSession(user, sessionId, action, clock.instant());
  }

  /** Returns whether the user has ever signed in from this network. */
  public boolean hasSignedInFrom(String username, String network) {
    return tokens.hasSignedInFrom(username, network);
  }

  /** Returns whether the user has ever signed in on this device. */
  public boolean hasSignedInFrom(String username, DeviceId device) {
    return tokens.hasSignedInOn(username, device);
  }

  /** Changes a password and revokes all of the user's credentials except the caller's. */
  public PasswordChangeResult changePassword(
      UserId id, String current, String newPassword, Credential currentCredential) {
    Credentials credentials = verifier.credentials(id).orElse(null);
    return switch (passwords.verify(current, credentials)) {
      case MATCHES ->
          setPassword(Objects.requireNonNull(credentials).user(), newPassword, currentCredential);
      case DIFFERS -> PasswordChangeResult.WRONG_PASSWORD;
      case BUSY -> PasswordChangeResult.BUSY;
    };
  }

  /**
   * Sets a new password with a reset code, revokes all of the user's credentials and signs in. A
   * rejected password does not use up the code.
   */
  public PasswordResetResult resetPassword(String code, String newPassword, SignInOrigin origin) {
    TokenHash hash = Secrets.hash(code);
    Optional<User> user = findResetUser(hash);
    if (user.isEmpty()) {
      return new PasswordResetResult.Rejected();
    }
    rules.requireLocalSignIn(user.get().userId());
    if (isManaged(user.get().userId())) {
      return new PasswordResetResult.Managed();
    }
    return switch (passwords.hashNewPassword(newPassword, user.get().username())) {
      case HashResult.Hashed(String passwordHash) ->
          resetOrChallenge(user.get().userId(), hash, passwordHash, origin);
      case HashResult.TooShort tooShort -> throw ApiException.invalid(tooShort.reason());
      case HashResult.TooCommon() -> new PasswordResetResult.CommonPassword();
      case HashResult.Busy() -> new PasswordResetResult.Busy();
    };
  }

  private Optional<User> findResetUser(TokenHash link) {
    return resets
        .find(link, clock.instant())
        .filter(found -> !accessTokens.isRevoked(found.issuer()))
        .map(PasswordResetStore.Link::user);
  }

  /**
   * If signing in needs the user's second factor, the link alone changes nothing and stays valid.
   */
  private PasswordResetResult resetOrChallenge(
      UserId id, TokenHash link, String passwordHash, SignInOrigin origin) {
    boolean hasApp = twoFactor.findEnrollment(id).isPresent();
    if (hasApp || rules.requiresPasskey(id)) {
      var signIn = new PendingSignIn(id, origin.device(), tokens.getEpoch(id), byPassword());
      String ticket = new PendingReset(signIn, link, passwordHash).toTicket(tickets);
      return hasApp
          ? new PasswordResetResult.Done(new SignInResult.TwoFactorRequired(ticket))
          : new PasswordResetResult.PasskeyRequired(ticket);
    }
    return redeem(link, passwordHash, origin)
        .map(user -> completeSignIn(user, origin, byPassword(), tokens.getEpoch(id)))
        .<PasswordResetResult>map(PasswordResetResult.Done::new)
        .orElseGet(PasswordResetResult.Rejected::new);
  }

  /** Returns the reset of a ticket, or empty if the ticket or its reset link is invalid. */
  Optional<PendingReset> findPendingReset(String ticket) {
    return PendingReset.fromTicket(tickets, ticket)
        .filter(reset -> findResetUser(reset.link()).isPresent());
  }

  /** Sets the password and starts a session. The caller has verified the second factor. */
  Optional<SessionTokens> completeReset(PendingReset reset, SignInOrigin origin) {
    UserId id = reset.signIn().user();
    rules.requireLocalSignIn(id);
    return redeem(reset.link(), reset.passwordHash(), origin)
        .flatMap(
            _ -> sessions.start(id, origin, byPassword().withSecondFactor(), tokens.getEpoch(id)));
  }

  private Optional<User> redeem(TokenHash link, String passwordHash, SignInOrigin origin) {
    Optional<User> user = resets.redeem(link, passwordHash, origin.network(), clock.instant());
    accessTokens.refreshRevocations();
    return user;
  }

  private PasswordChangeResult setPassword(
      User user, String newPassword, Credential currentCredential) {
    rules.requireLocalSignIn(user.userId());
    return switch (passwords.hashNewPassword(newPassword, user.username())) {
      case HashResult.Hashed(String hash) -> {
        users.changePassword(user.userId(), hash, currentCredential, clock.instant());
        accessTokens.refreshRevocations();
        yield PasswordChangeResult.CHANGED;
      }
      case HashResult.TooShort tooShort -> throw ApiException.invalid(tooShort.reason());
      case HashResult.TooCommon() -> PasswordChangeResult.COMMON_PASSWORD;
      case HashResult.Busy() -> PasswordChangeResult.BUSY;
    };
  }

  /** The result of {@link #changePassword}. */
  public enum PasswordChangeResult {
    CHANGED,
    /** The current password is wrong, or the user has none. */
    WRONG_PASSWORD,
    /** The new password is too common. */
    COMMON_PASSWORD,
    /** Too many passwords are being hashed. */
    BUSY
  }

  /** The result of {@link #resetPassword}. */
  public sealed interface PasswordResetResult {

    /**
     * @param signIn the result of signing in with the new password
     */
    record Done(SignInResult signIn) implements PasswordResetResult {}

    /**
     * The password changes only after the user has presented a passkey.
     *
     * @param ticket for {@link #findPendingReset}
     */
    record PasskeyRequired(String ticket) implements PasswordResetResult {

      /** Omits the ticket. */
      @Override
      public String toString() {
        return "PasskeyRequired[]";
      }
    }

    /** The code is invalid or has expired. */
    record Rejected() implements PasswordResetResult {}

    /** A directory manages the password. */
    record Managed() implements PasswordResetResult {}

    /** The password is too common. */
    record CommonPassword() implements PasswordResetResult {}

    /** Too many passwords are being hashed. */
    record Busy() implements PasswordResetResult {}
  }

  /** The result of {@link #login}. */
  public sealed interface SignInResult {
    record Granted(SessionTokens grant) implements SignInResult {}

    /**
     * The password is correct, but a two-factor code is also required.
     *
     * @param ticket for {@link TwoFactorService#findPendingSignIn}
     */
    record TwoFactorRequired(String ticket) implements SignInResult {

      /** Omits the ticket. */
      @Override
      public String toString() {
        return "TwoFactorRequired[]";
      }
    }

    /**
     * The password is wrong, or the username is unknown and therefore empty here. Only the operator
     * may learn which.
     */
    record Rejected(String username) implements SignInResult {}

    /** Too many passwords are being hashed, or the directory is unavailable. */
    record Busy() implements SignInResult {}
  }
}
