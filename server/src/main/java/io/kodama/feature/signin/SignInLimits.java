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
 * Slows down who guesses passwords, without keeping anybody out. Every network has an allowance,
 * and every user name has one for the whole world. Once either is used up,
 *
 * <ul>
 *   <li>a device on which the user has signed in before has an allowance of its own,
 *   <li>and so has, when only the name's is used up, a network from which they have;
 *   <li>from anywhere else a few tries are left for that name: enough for its owner on a new phone
 *       in a new place, and too few for guessing from many places.
 * </ul>
 *
 * Blocks for a moment; throws the {@link Problem} to answer.
 */
public final class SignInLimits {

  /** For each {@link ClientAddress#site} and name that is under attack. */
  private static final Rate STRANGERS = new Rate(6, Duration.ofHours(1), 3);

  /** Codes after the password, for each user. */
  private static final Rate CODES = new Rate(10, Duration.ofHours(1), 10);

  /** Of lines in the log for each network, which an attacker could fill otherwise. */
  private static final Rate LINES = Rate.perMinute(1, 1);

  private final Limits limits;
  private final Rate rate;
  private final Accounts accounts;

  /**
   * @param rate of sign-ins and registrations, for each network and each user name
   */
  public SignInLimits(Limits limits, Rate rate, Accounts accounts) {
    this.limits = limits;
    this.rate = rate;
    this.accounts = accounts;
  }

  /** One registration, before anything is known of it. */
  public void registrationFrom(Call call) {
    require(ofNetwork(call), call);
  }

  /** One registration under a name. */
  void registrationAs(String username, Call call) {
    require(ofName(username, null, call), call);
  }

  /** One sign-in under a name that nobody can have. */
  void signInAsNobody(Call call) {
    require(ofNetwork(call), call);
  }

  /**
   * One sign-in.
   *
   * @param device the one that the client says it is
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
   * One code after the password. There are a million, and three are good at a time: this leaves who
   * knows the password a chance of less than one in a thousand a day. The owner's networks have an
   * allowance of their own.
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

  /** API keys are not held to the allowance of their network. */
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

  /** Whether the user signed in on this device before, and it has tries left. */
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
