package io.kodama.feature.signin;

import io.kodama.core.user.UserStore.User;
import java.util.List;

/**
 * The accounts that the sign-in page of a demo server offers. They sign in like any other account.
 *
 * @param password the public password of all accounts
 */
public record DemoSignIn(String password, List<Account> accounts) {

  public record Account(String username, String displayName, boolean admin) {}

  public static DemoSignIn of(String password, List<User> users) {
    return new DemoSignIn(
        password,
        users.stream()
            .map(user -> new Account(user.username(), user.displayName(), user.admin()))
            .toList());
  }
}
