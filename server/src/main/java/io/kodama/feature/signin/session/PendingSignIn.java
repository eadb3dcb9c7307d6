package io.kodama.feature.signin.session;

import io.kodama.core.auth.SignInTickets;
import io.kodama.core.user.Authentication;
import io.kodama.core.user.Authentication.Method;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A sign-in that has passed its first factor. It travels in a ticket while a second factor is
 * missing.
 *
 * @param epoch the user's credential epoch when the first factor was checked
 */
public record PendingSignIn(
    UserId user, @Nullable DeviceId device, long epoch, Authentication authentication) {

  private static final String USER = "user";
  private static final String DEVICE = "device";
  private static final String METHOD = "method";
  private static final String AUTHENTICATED_AT = "authenticated_at";
  private static final String PROVIDER = "provider";
  private static final String PROVIDER_SESSION = "provider_session";

  public String toTicket(SignInTickets tickets, SignInTickets.Purpose purpose) {
    return toTicket(tickets, purpose, Map.of());
  }

  public String toTicket(
      SignInTickets tickets, SignInTickets.Purpose purpose, Map<String, ?> otherClaims) {
    Map<String, Object> claims = new HashMap<>(otherClaims);
    claims.put(USER, user.toString());
    claims.put(DEVICE, device == null ? null : device.value());
    claims.put(METHOD, authentication.method().name());
    claims.put(AUTHENTICATED_AT, authentication.at().toString());
    claims.put(PROVIDER, authentication.provider());
    claims.put(PROVIDER_SESSION, authentication.providerSessionId());
    return tickets.issue(purpose, claims, user, epoch);
  }

  /** Reads the claims of a valid ticket. */
  public static PendingSignIn of(Map<String, Object> claims) {
    return new PendingSignIn(
        UserId.parse(String.valueOf(claims.get(USER))).orElseThrow(),
        claims.get(DEVICE) instanceof String device ? new DeviceId(device) : null,
        SignInTickets.epoch(claims),
        new Authentication(
            Method.valueOf(String.valueOf(claims.get(METHOD))),
            Instant.parse(String.valueOf(claims.get(AUTHENTICATED_AT))),
            (String) claims.get(PROVIDER),
            (String) claims.get(PROVIDER_SESSION)));
  }
}
