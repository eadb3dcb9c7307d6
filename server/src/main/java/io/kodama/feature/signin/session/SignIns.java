package io.kodama.feature.signin.session;

import io.kodama.core.auth.AccessTokens;
import io.kodama.core.auth.Origin;
import io.kodama.core.auth.Secrets;
import io.kodama.core.user.TokenStore;
import io.kodama.core.user.TokenStore.Exchange;
import io.kodama.core.user.TokenStore.NewSignIn;
import io.kodama.core.user.TokenStore.Rotation;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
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
 * issued for them. Thread-safe and blocking; call only on virtual threads.
 */
public final class SignIns {

  /**
   * Clients time out after about fifteen seconds and retry, several times on a bad connection. A
   * thief who exploits this window is detected one exchange later: when two parties hold successor
   * tokens, the second use revokes the family.
   */
  private static final Duration REPEATED_WITHIN = Duration.ofSeconds(60);

  private final UserStore users;
  private final TokenStore tokens;
  private final AccessTokens accessTokens;
  private final AuthConfig config;
  private final LongSupplier ids;
  private final InstantSource clock;
  private final Secrets secrets = new Secrets();

  public SignIns(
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
  public Optional<Grant> begin(User user, Origin origin) {
    return begin(user, origin, Long.MAX_VALUE);
  }

  /**
   * Also returns empty if the user's credentials were revoked after the password was checked.
   *
   * @param epoch the user's credential epoch at that check
   */
  public Optional<Grant> begin(User user, Origin origin, long epoch) {
    DeviceId wanted = origin.device();
    DeviceId device = wanted == null ? new DeviceId(UUID.randomUUID().toString()) : wanted;
    String refreshToken = secrets.newRefreshToken();
    Instant now = clock.instant();
    long signInId = ids.getAsLong();
    boolean begun =
        tokens.startFamily(
            new NewSignIn(
                signInId,
                user.userId(),
                device,
                origin.client(),
                origin.network(),
                Secrets.hash(refreshToken),
                now.plus(config.refreshTtl()),
                epoch),
            now);
    return begun ? Optional.of(grant(user, device, signInId, refreshToken)) : Optional.empty();
  }

  public Renewal renew(String refreshToken) {
    Instant now = clock.instant();
    String next = secrets.newRefreshToken();
    Rotation rotation =
        tokens.rotate(
            new Exchange(
                Secrets.hash(refreshToken),
                Secrets.hash(next),
                now.plus(config.refreshTtl()),
                now,
                REPEATED_WITHIN));
    return switch (rotation) {
      case Rotation.Rotated(long signInId, UserId userId, DeviceId deviceId) ->
          users
              .find(userId)
              .<Renewal>map(user -> new Renewal.Granted(grant(user, deviceId, signInId, next)))
              .orElseGet(Renewal.Refused::new);
      case Rotation.Unknown() -> new Renewal.Refused();
      case Rotation.Reused(UserId userId) -> new Renewal.Reused(userId);
    };
  }

  private Grant grant(User user, DeviceId device, long signInId, String refreshToken) {
    Duration ttl = config.accessTtl();
    return new Grant(
        user,
        device,
        accessTokens.issue(user.userId(), device, signInId, user.admin(), ttl),
        refreshToken,
        ttl);
  }
}
