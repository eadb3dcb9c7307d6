package io.kodama.feature.signin;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.Caller;
import io.kodama.model.DeviceId;
import io.kodama.platform.config.Rate;
import io.kodama.platform.http.ClientAddress;
import io.kodama.platform.ratelimit.RateLimiter.Decision;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Throttles password guessing without locking out legitimate users. Each network has a rate limit,
 * and each username has a global one. When either is exhausted:
 *
 * <ul>
 *   <li>A device on which the user has signed in before has a separate limit.
 *   <li>If only the username's limit is exhausted, so does a network from which the user has signed
 *       in.
 *   <li>Any other location gets a few attempts for that username: enough for its owner on a new
 *       device in a new place, but too few for distributed guessing.
 * </ul>
 *
 * Blocks briefly, and throws a {@link ApiException} when a limit is exceeded.
 *
 * @param rate the limit for sign-ins and registrations, per network and per username
 */
public record SignInRateLimits(ApiRateLimits limits, Rate rate, AccountService accounts) {

  /** The limit per {@link ClientAddress#site} for a username that is under attack. */
  private static final Rate UNKNOWN_SITE_RATE = new Rate(6, Duration.ofHours(1), 3);

  /** Two-factor codes per user. */
  private static final Rate TWO_FACTOR_RATE = new Rate(10, Duration.ofHours(1), 10);

  /** Log lines per network, so that an attacker cannot flood the log. */
  private static final Rate LOG_RATE = Rate.perMinute(1, 1);

  /** Counts a registration attempt against the caller's network. */
  public void checkNetwork(ApiRequest request) {
    require(acquireForNetwork(request), request);
  }

  /** Counts a registration attempt against a username. */
  void checkRegistration(String username, ApiRequest request) {
    require(acquireForUsername(username, null, request), request);
  }

  /** Counts a sign-in attempt that used another name of the account, such as its email address. */
  void checkResolvedUsername(String username, @Nullable DeviceId device, ApiRequest request) {
    require(acquireForUsername(username, device, request), request);
  }

  /** Counts a sign-in attempt with an invalid username. */
  void checkInvalidUsername(ApiRequest request) {
    require(acquireForNetwork(request), request);
  }

  /**
   * Counts a sign-in attempt.
   *
   * @param device the device id claimed by the client
   */
  void checkSignIn(String username, @Nullable DeviceId device, ApiRequest request) {
    Decision decision =
        switch (acquireForNetwork(request)) {
          case Decision.Allowed() -> acquireForUsername(username, device, request);
          case Decision.Limited limited ->
              acquireForKnownDevice(username, device) ? new Decision.Allowed() : limited;
        };
    require(decision, request);
  }

  /**
   * Counts a two-factor code attempt. Three of a million codes are valid at a time, so an attacker
   * who knows the password has less than a 0.1% chance per day. The user's known networks have a
   * separate limit.
   */
  void checkTwoFactorCode(String username, ApiRequest request) {
    String network = network(request);
    Decision decision = limits.tryAcquire("login:c:" + normalize(username), TWO_FACTOR_RATE);
    boolean allowed =
        decision instanceof Decision.Allowed
            || (accounts.hasSignedInFrom(username, network)
                && tryAcquire("login:ck:" + normalize(username) + ":" + network, TWO_FACTOR_RATE));
    require(allowed ? new Decision.Allowed() : decision, request);
  }

  /** API keys are exempt from the network limit. */
  private Decision acquireForNetwork(ApiRequest request) {
    return switch (request.caller()) {
      case Caller.Application _ -> new Decision.Allowed();
      case Caller.Anonymous _, Caller.Person _ ->
          limits.tryAcquire("login:a:" + network(request), rate);
    };
  }

  private Decision acquireForUsername(
      String username, @Nullable DeviceId device, ApiRequest request) {
    String name = normalize(username);
    Decision decision = limits.tryAcquire("login:u:" + name, rate);
    if (decision instanceof Decision.Allowed || acquireForKnownDevice(username, device)) {
      return new Decision.Allowed();
    }
    String network = network(request);
    boolean allowed =
        accounts.hasSignedInFrom(username, network)
            ? tryAcquire("login:k:" + name + ":" + network, rate)
            : tryAcquire(
                "login:s:" + name + ":" + ClientAddress.site(request.address()), UNKNOWN_SITE_RATE);
    return allowed ? new Decision.Allowed() : decision;
  }

  /**
   * Returns whether the user has signed in on this device before and the device has attempts left.
   */
  private boolean acquireForKnownDevice(String username, @Nullable DeviceId device) {
    return device != null
        && accounts.hasSignedInFrom(username, device)
        && tryAcquire("login:d:" + normalize(username) + ":" + device.value(), rate);
  }

  private boolean tryAcquire(String key, Rate keyRate) {
    return limits.tryAcquire(key, keyRate) instanceof Decision.Allowed;
  }

  private void require(Decision decision, ApiRequest request) {
    if (decision instanceof Decision.Limited(Duration retryAfter)) {
      if (tryAcquire("login:l:" + network(request), LOG_RATE)) {
        SecurityLog.tooManySignIns(request);
      }
      throw ApiException.rateLimited(retryAfter);
    }
  }

  private static String normalize(String username) {
    return username.toLowerCase(Locale.ROOT);
  }

  private static String network(ApiRequest request) {
    return ClientAddress.network(request.address());
  }
}
