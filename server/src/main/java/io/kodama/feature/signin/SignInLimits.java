package io.kodama.feature.signin;

import io.kodama.core.rest.Call;
import io.kodama.core.rest.Caller;
import io.kodama.core.rest.Limits;
import io.kodama.core.rest.Problem;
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
 * Blocks briefly, and throws a {@link Problem} when a limit is exceeded.
 */
public final class SignInLimits {

  /** The limit per {@link ClientAddress#site} for a username that is under attack. */
  private static final Rate STRANGERS = new Rate(6, Duration.ofHours(1), 3);

  /** Two-factor codes per user. */
  private static final Rate CODES = new Rate(10, Duration.ofHours(1), 10);

  /** Log lines per network, so that an attacker cannot flood the log. */
  private static final Rate LINES = Rate.perMinute(1, 1);

  private final Limits limits;
  private final Rate rate;
  private final Accounts accounts;

  /**
   * @param rate the limit for sign-ins and registrations, per network and per username
   */
  public SignInLimits(Limits limits, Rate rate, Accounts accounts) {
    this.limits = limits;
    this.rate = rate;
    this.accounts = accounts;
  }

  /** Counts a registration attempt against the caller's network. */
  public void registrationFrom(Call call) {
    require(ofNetwork(call), call);
  }

  /** Counts a registration attempt against a username. */
  void registrationAs(String username, Call call) {
    require(ofName(username, null, call), call);
  }

  /** Counts a sign-in attempt with an invalid username. */
  void signInAsNobody(Call call) {
    require(ofNetwork(call), call);
  }

  /**
   * Counts a sign-in attempt.
   *
   * @param device the device id claimed by the client
   */
  void signIn(String username, @Nullable DeviceId device, Call call) {
    Decision decision =
        switch (ofNetwork(call)) {
          case Decision.Allowed() -> ofName(username, device, call);
          case Decision.Limited limited ->
              isKnown(username, device) ? new Decision.Allowed() : limited;
        };
    require(decision, call);
  }

  /**
   * Counts a two-factor code attempt. Three of a million codes are valid at a time, so an attacker
   * who knows the password has less than a 0.1% chance per day. The user's known networks have a
   * separate limit.
   */
  void secondStep(String username, Call call) {
    String network = network(call);
    Decision decision = limits.ask("login:c:" + name(username), CODES);
    boolean passes =
        decision instanceof Decision.Allowed
            || (accounts.isKnown(username, network)
                && allows("login:ck:" + name(username) + ":" + network, CODES));
    require(passes ? new Decision.Allowed() : decision, call);
  }

  /** API keys are exempt from the network limit. */
  private Decision ofNetwork(Call call) {
    return switch (call.caller()) {
      case Caller.Application _ -> new Decision.Allowed();
      case Caller.Anonymous _, Caller.Person _ -> limits.ask("login:a:" + network(call), rate);
    };
  }

  private Decision ofName(String username, @Nullable DeviceId device, Call call) {
    String name = name(username);
    Decision decision = limits.ask("login:u:" + name, rate);
    if (decision instanceof Decision.Allowed || isKnown(username, device)) {
      return new Decision.Allowed();
    }
    String network = network(call);
    boolean passes =
        accounts.isKnown(username, network)
            ? allows("login:k:" + name + ":" + network, rate)
            : allows("login:s:" + name + ":" + ClientAddress.site(call.address()), STRANGERS);
    return passes ? new Decision.Allowed() : decision;
  }

  /**
   * Returns whether the user has signed in on this device before and the device has attempts left.
   */
  private boolean isKnown(String username, @Nullable DeviceId device) {
    return device != null
        && accounts.isKnown(username, device)
        && allows("login:d:" + name(username) + ":" + device.value(), rate);
  }

  private boolean allows(String key, Rate ofKey) {
    return limits.ask(key, ofKey) instanceof Decision.Allowed;
  }

  private void require(Decision decision, Call call) {
    if (decision instanceof Decision.Limited(Duration retryAfter)) {
      if (allows("login:l:" + network(call), LINES)) {
        AccountLog.tooManySignIns(call);
      }
      throw Problem.rateLimited(retryAfter);
    }
  }

  private static String name(String username) {
    return username.toLowerCase(Locale.ROOT);
  }

  private static String network(Call call) {
    return ClientAddress.network(call.address());
  }
}
