package io.kodama.feature.signin.twofactor;

import io.kodama.core.auth.AccessTokens;
import io.kodama.core.auth.Secrets;
import io.kodama.core.auth.SignInOrigin;
import io.kodama.core.auth.SignInTickets;
import io.kodama.core.auth.SignInTickets.Purpose;
import io.kodama.core.store.Actor;
import io.kodama.core.store.TokenHash;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.user.TokenStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.policy.SignInRules;
import io.kodama.feature.signin.session.PendingSignIn;
import io.kodama.feature.signin.session.SessionService;
import io.kodama.feature.signin.session.SessionTokens;
import io.kodama.feature.signin.twofactor.TwoFactorStore.Enrollment;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.ClusterClock;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Two-factor authentication with a TOTP code from an authenticator app, or with one of ten recovery
 * codes. Each code is valid once. Thread-safe and blocking; call only on virtual threads.
 */
public final class TwoFactorService {

  private static final int RECOVERY_CODE_COUNT = 10;
  private static final String USER = "user";

  private static final String SECRET = "secret";

  private final TwoFactorStore store;
  private final SignInRules rules;
  private final SessionService sessions;
  private final SignInTickets tickets;
  private final InstantSource clock;
  private final Totp totp = new Totp();
  private final Secrets secrets = new Secrets();

  public TwoFactorService(
      ChatDatabase database,
      AccessTokens accessTokens,
      SessionService sessions,
      SignInRules rules,
      InstantSource clock) {
    TokenStore tokens = new TokenStore(database);
    this.store = new TwoFactorStore(database);
    this.rules = rules;
    this.tickets = accessTokens.tickets(tokens);
    this.sessions = sessions;
    this.clock = clock;
  }

  /** Returns the user's enrollment, or empty if two-factor authentication is disabled. */
  public Optional<Enrollment> findEnrollment(UserId user) {
    return store.find(user);
  }

  /**
   * Returns a ticket for a user who entered the correct password, or empty if no second factor is
   * required.
   */
  public Optional<String> challenge(PendingSignIn pending) {
    return store.find(pending.user()).map(_ -> pending.toTicket(tickets, Purpose.SECOND_STEP));
  }

  /**
   * Returns the pending sign-in for a ticket from {@link #challenge}, or empty if the ticket is
   * invalid.
   */
  public Optional<PendingSignIn> findPendingSignIn(String ticket) {
    return tickets.read(Purpose.SECOND_STEP, ticket).map(PendingSignIn::of);
  }

  /** Consumes the code and the ticket of a pending sign-in. Returns false if either is invalid. */
  public boolean verify(String ticket, PendingSignIn pending, String code, SignInOrigin origin) {
    Actor actor = new Actor(pending.user(), null, origin.network());
    return consumeCode(pending.user(), code, actor) && tickets.consume(ticket);
  }

  /** Completes a sign-in. Returns empty if the code is wrong or the user is deactivated. */
  public Optional<SessionTokens> signIn(
      String ticket, PendingSignIn pending, String code, SignInOrigin origin) {
    return verify(ticket, pending, code, origin)
        ? sessions.complete(pending, origin)
        : Optional.empty();
  }

  private boolean consumeCode(UserId user, String input, Actor actor) {
    String code = Secrets.normalizeCode(input);
    Optional<Enrollment> enrollment = store.find(user);
    if (enrollment.isEmpty()) {
      return false;
    }
    OptionalLong step =
        totp.matchingStep(code, enrollment.get().secret(), ClusterClock.machine(clock).instant());
    return step.isPresent()
        ? store.useCode(user, step.getAsLong())
        : store.useRecoveryCode(user, hashRecoveryCode(user, code), actor, clock.instant());
  }

  /** Includes the user id, so that an attacker cannot search all users' codes at once. */
  private static TokenHash hashRecoveryCode(UserId user, String code) {
    return Secrets.hash(user + ":" + code);
  }

  /**
   * Starts enrollment. Codes are not required until the user has confirmed one from the app.
   *
   * @param issuer the account's issuer name in the app
   */
  public EnrollmentDetails startEnrollment(User user, String issuer) {
    String secret = totp.newSecret();
    return new EnrollmentDetails(
        secret,
        Totp.provisioningUri(issuer, user.username(), secret),
        tickets.issue(
            Purpose.SETUP, Map.of(USER, user.userId().toString(), SECRET, secret), user.userId()));
  }

  /**
   * Enables two-factor authentication and returns the recovery codes, or returns empty if the code
   * is wrong.
   */
  public Optional<List<String>> enable(UserId user, String ticket, String code, Actor actor) {
    Map<String, Object> claims = tickets.read(Purpose.SETUP, ticket).orElse(Map.of());
    if (!user.toString().equals(claims.get(USER))) {
      return Optional.empty();
    }
    String secret = String.valueOf(claims.get(SECRET));
    Instant now = clock.instant();
    OptionalLong step =
        totp.matchingStep(
            Secrets.normalizeCode(code), secret, ClusterClock.machine(clock).instant());
    if (step.isEmpty() || !tickets.consume(ticket)) {
      return Optional.empty();
    }
    List<String> recovery =
        Stream.generate(secrets::newRecoveryCode).limit(RECOVERY_CODE_COUNT).toList();
    List<TokenHash> hashes =
        recovery.stream().map(one -> hashRecoveryCode(user, one.replace("-", ""))).toList();
    store.enable(user, secret, step.getAsLong(), hashes, actor, now);
    return Optional.of(recovery);
  }

  /** See {@link TwoFactorStore#disable}. */
  public void disable(UserId user, Actor actor) {
    store.disable(user, rules, actor, clock.instant());
  }

  /**
   * @param secret for manual entry
   * @param url for a QR code
   */
  public record EnrollmentDetails(String secret, String url, String ticket) {

    /** Omits the secrets. */
    @Override
    public String toString() {
      return "EnrollmentDetails[]";
    }
  }
}
