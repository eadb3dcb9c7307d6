package io.kodama.feature.signin.session;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditStore;
import io.kodama.core.auth.AccessTokens;
import io.kodama.core.auth.Secrets;
import io.kodama.core.auth.SignInOrigin;
import io.kodama.core.auth.SignInTickets;
import io.kodama.core.user.Authentication;
import io.kodama.core.user.TokenStore;
import io.kodama.core.user.TokenStore.NewSession;
import io.kodama.core.user.TokenStore.RotationRequest;
import io.kodama.core.user.TokenStore.RotationResult;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.policy.PolicyViolation;
import io.kodama.feature.signin.policy.SignInAccount;
import io.kodama.feature.signin.policy.SignInPolicy;
import io.kodama.feature.signin.policy.SignInRules;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import io.kodama.platform.config.AuthConfig;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * Starts and refreshes sessions. A session is a family of refresh tokens and the access tokens
 * issued for them. Every way to sign in ends here, where the {@link SignInPolicy} decides.
 * Thread-safe and blocking; call only on virtual threads.
 */
public final class SessionService {

  /**
   * Clients time out after about fifteen seconds and retry, several times on a bad connection. A
   * thief who exploits this window is detected one exchange later: when two parties hold successor
   * tokens, the second use revokes the family.
   */
  private static final Duration REUSE_GRACE_PERIOD = Duration.ofSeconds(60);

  private static final long CURRENT_EPOCH = Long.MAX_VALUE;

  private final SignInRules rules;
  private final AuditStore audit;
  private final TokenStore tokens;
  private final AccessTokens accessTokens;
  private final AuthConfig config;
  private final LongSupplier ids;
  private final InstantSource clock;
  private final Secrets secrets = new Secrets();

  public SessionService(
      SignInRules rules,
      AuditStore audit,
      TokenStore tokens,
      AccessTokens accessTokens,
      AuthConfig config,
      LongSupplier ids,
      InstantSource clock) {
    this.rules = rules;
    this.audit = audit;
    this.tokens = tokens;
    this.accessTokens = accessTokens;
    this.config = config;
    this.ids = ids;
    this.clock = clock;
  }

  /** Starts a session in the user's current credential epoch. */
  public Optional<SessionTokens> start(
      UserId user, SignInOrigin origin, Authentication authentication) {
    return start(user, origin, authentication, CURRENT_EPOCH);
  }

  /**
   * Starts a session. Returns empty if the user is deactivated, the authentication has expired, or
   * the user's credentials were revoked after it.
   *
   * @param epoch the user's credential epoch at the authentication
   * @throws ApiException if the sign-in policy requires another method
   */
  public Optional<SessionTokens> start(
      UserId user, SignInOrigin origin, Authentication authentication, long epoch) {
    return start(user, origin, authentication, epoch, authentication.at());
  }

  /**
   * Starts a session for single sign-on, which can reuse an authentication from before {@code
   * startedAt}.
   */
  public Optional<SessionTokens> start(
      UserId user,
      SignInOrigin origin,
      Authentication authentication,
      long epoch,
      Instant startedAt) {
    SignInPolicy policy = rules.policy();
    SignInAccount account = rules.store().findAccount(user, policy).orElse(null);
    if (account == null || policy.isExpired(authentication, clock.instant())) {
      return Optional.empty();
    }
    return switch (policy.decide(account.kind(), authentication.method())) {
      case ALLOWED -> create(account, origin, authentication, epoch, startedAt);
      case SSO_REQUIRED -> {
        audit.add(Action.SIGN_IN_REFUSED.on(account.user().username()), clock.instant());
        throw PolicyViolation.SSO_ONLY.toException();
      }
      case SECOND_FACTOR_REQUIRED -> {
        // A password must not suffice to add a factor beside an existing one.
        if (account.secondFactors() > 0) {
          throw PolicyViolation.PASSKEY.toException();
        }
        var pending =
            new PendingSignIn(
                user,
                origin.device(),
                epoch == CURRENT_EPOCH ? tokens.getEpoch(user) : epoch,
                authentication);
        throw PolicyViolation.ENROLLMENT.withTicket(
            pending.toTicket(accessTokens.tickets(tokens), SignInTickets.Purpose.ENROLLMENT));
      }
    };
  }

  /** Starts the session of a user who has now proved a second factor. */
  public Optional<SessionTokens> complete(PendingSignIn pending, SignInOrigin origin) {
    return start(
        pending.user(), origin, pending.authentication().withSecondFactor(), pending.epoch());
  }

  private Optional<SessionTokens> create(
      SignInAccount account,
      SignInOrigin origin,
      Authentication authentication,
      long epoch,
      Instant startedAt) {
    DeviceId requested = origin.device();
    DeviceId device = requested == null ? new DeviceId(UUID.randomUUID().toString()) : requested;
    String refreshToken = secrets.newRefreshToken();
    Instant now = clock.instant();
    long sessionId = ids.getAsLong();
    boolean started =
        tokens.createSession(
            new NewSession(
                sessionId,
                account.user().userId(),
                device,
                origin.client(),
                origin.network(),
                Secrets.hash(refreshToken),
                now.plus(config.refreshTtl()),
                epoch,
                authentication),
            startedAt,
            now);
    return started
        ? Optional.of(issueTokens(account, device, sessionId, refreshToken))
        : Optional.empty();
  }

  public RefreshResult refresh(String refreshToken) {
    Instant now = clock.instant();
    SignInPolicy policy = rules.policy();
    String next = secrets.newRefreshToken();
    RotationResult rotation =
        tokens.rotate(
            new RotationRequest(
                Secrets.hash(refreshToken),
                Secrets.hash(next),
                now.plus(config.refreshTtl()),
                now,
                REUSE_GRACE_PERIOD));
    return switch (rotation) {
      case RotationResult.Rotated(long sessionId, UserId userId, DeviceId deviceId) ->
          rules
              .store()
              .findAccount(userId, sessionId, policy)
              .filter(account -> mayContinue(account, policy, now))
              .<RefreshResult>map(
                  account ->
                      new RefreshResult.Granted(issueTokens(account, deviceId, sessionId, next)))
              .orElseGet(RefreshResult.Rejected::new);
      case RotationResult.Unknown() -> new RefreshResult.Rejected();
      case RotationResult.Reused(UserId userId) -> new RefreshResult.Reused(userId);
    };
  }

  private static boolean mayContinue(SignInAccount account, SignInPolicy policy, Instant now) {
    Authentication signIn = account.signIn();
    return signIn != null
        && !policy.isExpired(signIn, now)
        && policy.decide(account.kind(), signIn.method()) == SignInPolicy.Decision.ALLOWED;
  }

  private SessionTokens issueTokens(
      SignInAccount account, DeviceId device, long sessionId, String refreshToken) {
    User user = account.user();
    Duration ttl = config.accessTtl();
    return new SessionTokens(
        user,
        account.kind() == SignInPolicy.AccountKind.GUEST,
        device,
        accessTokens.issue(user.userId(), device, sessionId, user.admin(), ttl),
        refreshToken,
        ttl);
  }
}
