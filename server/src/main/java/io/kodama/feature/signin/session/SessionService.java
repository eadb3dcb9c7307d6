package io.kodama.feature.signin.session;

import io.kodama.core.auth.AccessTokens;
import io.kodama.core.auth.Secrets;
import io.kodama.core.auth.SignInOrigin;
import io.kodama.core.user.TokenStore;
import io.kodama.core.user.TokenStore.NewSession;
import io.kodama.core.user.TokenStore.RotationRequest;
import io.kodama.core.user.TokenStore.RotationResult;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import io.kodama.platform.config.AuthConfig;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * Starts and refreshes sessions. A session is a family of refresh tokens and the access tokens
 * issued for them. Thread-safe and blocking; call only on virtual threads.
 */
public final class SessionService {

  /**
   * Clients time out after about fifteen seconds and retry, several times on a bad connection. A
   * thief who exploits this window is detected one exchange later: when two parties hold successor
   * tokens, the second use revokes the family.
   */
  private static final Duration REUSE_GRACE_PERIOD = Duration.ofSeconds(60);

  private final UserStore users;
  private final TokenStore tokens;
  private final AccessTokens accessTokens;
  private final AuthConfig config;
  private final LongSupplier ids;
  private final InstantSource clock;
  private final Secrets secrets = new Secrets();

  public SessionService(
      UserStore users,
      TokenStore tokens,
      AccessTokens accessTokens,
      AuthConfig config,
      LongSupplier ids,
      InstantSource clock) {
    this.users = users;
    this.tokens = tokens;
    this.accessTokens = accessTokens;
    this.config = config;
    this.ids = ids;
    this.clock = clock;
  }

  /** Starts a session. Returns empty if the user is deactivated. */
  public Optional<SessionTokens> start(User user, SignInOrigin origin) {
    return start(user, origin, Long.MAX_VALUE);
  }

  /**
   * Also returns empty if the user's credentials were revoked after the password was checked.
   *
   * @param epoch the user's credential epoch at that check
   */
  public Optional<SessionTokens> start(User user, SignInOrigin origin, long epoch) {
    DeviceId requested = origin.device();
    DeviceId device = requested == null ? new DeviceId(UUID.randomUUID().toString()) : requested;
    String refreshToken = secrets.newRefreshToken();
    Instant now = clock.instant();
    long sessionId = ids.getAsLong();
    boolean started =
        tokens.createSession(
            new NewSession(
                sessionId,
                user.userId(),
                device,
                origin.client(),
                origin.network(),
                Secrets.hash(refreshToken),
                now.plus(config.refreshTtl()),
                epoch),
            now);
    return started
        ? Optional.of(issueTokens(user, device, sessionId, refreshToken))
        : Optional.empty();
  }

  public RefreshResult refresh(String refreshToken) {
    Instant now = clock.instant();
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
          users
              .find(userId)
              .<RefreshResult>map(
                  user -> new RefreshResult.Granted(issueTokens(user, deviceId, sessionId, next)))
              .orElseGet(RefreshResult.Rejected::new);
      case RotationResult.Unknown() -> new RefreshResult.Rejected();
      case RotationResult.Reused(UserId userId) -> new RefreshResult.Reused(userId);
    };
  }

  private SessionTokens issueTokens(
      User user, DeviceId device, long sessionId, String refreshToken) {
    Duration ttl = config.accessTtl();
    return new SessionTokens(
        user,
        users.containsGuest(List.of(user.username())),
        device,
        accessTokens.issue(user.userId(), device, sessionId, user.admin(), ttl),
        refreshToken,
        ttl);
  }
}
