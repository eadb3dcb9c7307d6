package io.kodama.feature.signin;

import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.Caller;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs security events: failed sign-ins, new accounts and new administrators. External tools parse
 * these lines ({@code docs/admin/security.md}), so their wording must not change.
 *
 * <p>Log injection is not possible, because usernames contain only letters, digits and {@code . _
 * -}. An unknown username is never logged, because it may be a password typed into the wrong field.
 */
public final class SecurityLog {

  private static final Logger LOG = LoggerFactory.getLogger(SecurityLog.class);

  private SecurityLog() {}

  static void failedSignIn(ApiRequest request, String username, boolean userExists) {
    LOG.info(
        "failed sign-in from {}, {}",
        describeSource(request),
        userExists ? "user " + username : "no user");
  }

  /** Logs a password change that failed because the current password was wrong. */
  static void failedPasswordChange(ApiRequest request) {
    LOG.info(
        "failed change of the password from {}, by {}",
        describeSource(request),
        describeCaller(request));
  }

  static void tooManySignIns(ApiRequest request) {
    LOG.warn("too many sign-ins from {}; said once a minute", describeSource(request));
  }

  static void newAccount(ApiRequest request, String username, boolean administrator) {
    LOG.info(
        "new account from {}, user {}{}",
        describeSource(request),
        username,
        administrator ? ", the first and hence administrator" : "");
  }

  public static void newAdministrators(ApiRequest request, List<String> usernames) {
    if (!usernames.isEmpty()) {
      LOG.info("new administrators {}, named by {}", usernames, describeCaller(request));
    }
  }

  private static String describeSource(ApiRequest request) {
    if (request.caller() instanceof Caller.Application application) {
      return "the application " + application.keyName();
    }
    String address = request.clientAddress();
    return address.equals("unknown") ? "an unknown address" : address;
  }

  private static String describeCaller(ApiRequest request) {
    return switch (request.caller()) {
      case Caller.Person person -> "user " + person.userId();
      case Caller.Application application -> "the application " + application.keyName();
      case Caller.Anonymous _ -> "nobody";
    };
  }

  public static void provisioned(int accounts) {
    if (accounts > 0) {
      LOG.info("new accounts made by an application: {}", accounts);
    }
  }
}
