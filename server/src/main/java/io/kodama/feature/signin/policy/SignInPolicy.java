package io.kodama.feature.signin.policy;

import io.kodama.core.user.Authentication;
import io.kodama.core.user.Authentication.Method;
import io.kodama.core.user.UserStore.User;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The rules for signing in. {@link SignInPolicySettings} describes each component. */
public record SignInPolicy(
    boolean ssoOnly,
    boolean exemptGuests,
    List<UserId> emergencyAdmins,
    boolean ssoRegistration,
    TwoFactorScope requireTwoFactor,
    Optional<Duration> maxSessionAge,
    int minPasswordLength) {

  /** The users who need a second factor. */
  public enum TwoFactorScope {
    NONE,
    ADMINS,
    EVERYONE
  }

  /** The kinds of account that the policy distinguishes. */
  public enum AccountKind {
    GUEST,
    MEMBER,
    /** An administrator or a user manager. */
    ADMIN,
    EMERGENCY_ADMIN
  }

  /** The result of {@link #decide}. */
  public enum Decision {
    ALLOWED,
    SSO_REQUIRED,
    SECOND_FACTOR_REQUIRED
  }

  /** Decides whether a sign-in method suffices, for new sessions and for existing credentials. */
  public Decision decide(AccountKind account, Method method) {
    return switch (method) {
      case SSO, APPLICATION -> Decision.ALLOWED;
      case PASSKEY, TWO_FACTOR -> requiresSso(account) ? Decision.SSO_REQUIRED : Decision.ALLOWED;
      case PASSWORD, UNKNOWN -> {
        if (requiresSso(account)) {
          yield Decision.SSO_REQUIRED;
        }
        yield requiresSecondFactor(account) ? Decision.SECOND_FACTOR_REQUIRED : Decision.ALLOWED;
      }
    };
  }

  /** Returns whether the account may use neither a password nor a passkey. */
  public boolean requiresSso(AccountKind account) {
    return ssoOnly
        && switch (account) {
          case GUEST -> !exemptGuests;
          case MEMBER, ADMIN -> true;
          case EMERGENCY_ADMIN -> false;
        };
  }

  /** Like {@link #requiresSso(AccountKind)}, for a user that is already loaded. */
  public boolean requiresSso(User user, boolean guest) {
    if (user.admin() && emergencyAdmins.contains(user.userId())) {
      return requiresSso(AccountKind.EMERGENCY_ADMIN);
    }
    return requiresSso(guest ? AccountKind.GUEST : AccountKind.MEMBER);
  }

  private boolean requiresSecondFactor(AccountKind account) {
    return switch (requireTwoFactor) {
      case NONE -> false;
      case ADMINS -> account == AccountKind.ADMIN || account == AccountKind.EMERGENCY_ADMIN;
      case EVERYONE -> true;
    };
  }

  /** Returns whether a sign-in has reached the maximum session age. */
  public boolean isExpired(Authentication authentication, Instant now) {
    return !authentication.at().isAfter(expiredUntil(now));
  }

  /** Returns the time of the latest sign-in that has expired. */
  Instant expiredUntil(Instant now) {
    return maxSessionAge.map(now::minus).orElse(Instant.EPOCH);
  }

  /** Returns whether any credential can violate this policy. */
  public boolean restrictsSessions() {
    return ssoOnly || requireTwoFactor != TwoFactorScope.NONE || maxSessionAge.isPresent();
  }
}
