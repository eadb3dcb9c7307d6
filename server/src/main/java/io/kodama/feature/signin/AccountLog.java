package io.kodama.feature.signin;

import io.kodama.core.rest.Call;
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
public final class AccountLog {

  private static final Logger LOG = LoggerFactory.getLogger(AccountLog.class);

  private AccountLog() {}

  static void failedSignIn(Call call, String username, boolean userExists) {
    LOG.info("failed sign-in from {}, {}", from(call), userExists ? "user " + username : "no user");
  }

  /** Logs a password change that failed because the current password was wrong. */
  static void failedChange(Call call) {
    LOG.info("failed change of the password from {}, by {}", from(call), who(call));
  }

  static void tooManySignIns(Call call) {
    LOG.warn("too many sign-ins from {}; said once a minute", from(call));
  }

  static void newAccount(Call call, String username, boolean administrator) {
    LOG.info(
        "new account from {}, user {}{}",
        from(call),
        username,
        administrator ? ", the first and hence administrator" : "");
  }

  public static void newAdministrators(Call call, List<String> usernames) {
    if (!usernames.isEmpty()) {
      LOG.info("new administrators {}, named by {}", usernames, who(call));
    }
  }

  private static String from(Call call) {
    if (call.caller() instanceof Caller.Application application) {
      return "the application " + application.keyName();
    }
    String address = call.clientAddress();
    return address.equals("unknown") ? "an unknown address" : address;
  }

  private static String who(Call call) {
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
