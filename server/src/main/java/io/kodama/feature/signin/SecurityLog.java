package io.kodama.feature.signin;

import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.Caller;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs security events: failed sign-ins, new accounts and new administrators. External tools parse
 * these lines ({@code docs/security.md}), so their wording must not change.
 *
 * <p>Log injection is not possible, because usernames contain only letters, digits and {@code . _
 * -}. An unknown username is never logged, because it may be a password typed into the wrong field.
 */
public final class SecurityLog {

  private static final Logger LOG = LoggerFactory.getLogger(SecurityLog.class);

  private SecurityLog() {}

  static void failedSignIn(ApiRequest call, String username, boolean userExists) {
    LOG.info(
        "failed sign-in from {}, {}",
        describeSource(call),
        userExists ? "user " + username : "no user");
  }

  /** Logs a password change that failed because the current password was wrong. */
  static void failedPasswordChange(ApiRequest call) {
    LOG.info(
        "failed change of the password from {}, by {}", describeSource(call), describeCaller(call));
  }

  static void tooManySignIns(ApiRequest call) {
    LOG.warn("too many sign-ins from {}; said once a minute", describeSource(call));
  }

  static void newAccount(ApiRequest call, String username, boolean administrator) {
    LOG.info(
        "new account from {}, user {}{}",
        describeSource(call),
        username,
        administrator ? ", the first and hence administrator" : "");
  }

  public static void newAdministrators(ApiRequest call, List<String> usernames) {
    if (!usernames.isEmpty()) {
      LOG.info("new administrators {}, named by {}", usernames, describeCaller(call));
    }
  }

  private static String describeSource(ApiRequest call) {
    if (call.caller() instanceof Caller.Application application) {
      return "the application " + application.keyName();
    }
    String address = call.clientAddress();
    return address.equals("unknown") ? "an unknown address" : address;
  }

  private static String describeCaller(ApiRequest call) {
    return switch (call.caller()) {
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
