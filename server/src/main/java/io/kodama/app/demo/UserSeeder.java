package io.kodama.app.demo;

import io.kodama.app.demo.DemoScript.DemoUser;
import io.kodama.core.auth.SignInOrigin;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.Credentials;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.AccountService;
import io.kodama.feature.signin.AccountService.RegistrationResult;
import io.kodama.feature.signin.AccountService.SignInResult;
import io.kodama.feature.signin.session.SessionTokens;
import io.kodama.platform.runtime.StartupException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Registers the demo's users. */
record UserSeeder(UserStore users, AccountService accounts) {

  private static final int MAX_ATTEMPTS = 10;
  private static final Duration RETRY_DELAY = Duration.ofMillis(20);

  /** Returns the users in the given order. Registers none if another user has one of the names. */
  List<User> seed(List<DemoUser> demoUsers) throws StartupException {
    for (DemoUser demoUser : demoUsers) {
      requireDemoAccount(demoUser);
    }
    List<User> registered = new ArrayList<>();
    for (DemoUser demoUser : demoUsers) {
      registered.add(register(demoUser));
    }
    return List.copyOf(registered);
  }

  private void requireDemoAccount(DemoUser demoUser) throws StartupException {
    if (users.findCredentials(demoUser.username()).isPresent() && trySignIn(demoUser).isEmpty()) {
      throw new StartupException(
          "The demo needs a user named %s, but that account has a different password. Use --demo with an empty data directory."
              .formatted(demoUser.username()));
    }
  }

  private Optional<User> trySignIn(DemoUser demoUser) throws StartupException {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      switch (accounts.login(demoUser.username(), DemoSeeder.PASSWORD, SignInOrigin.LOCAL)) {
        case SignInResult.Granted(SessionTokens grant) -> {
          return Optional.of(signOut(grant));
        }
        case SignInResult.TwoFactorRequired _ -> {
          return users.findCredentials(demoUser.username()).map(Credentials::user);
        }
        case SignInResult.Rejected _ -> {
          return Optional.empty();
        }
        case SignInResult.Busy() -> StartupException.pause(RETRY_DELAY);
      }
    }
    throw tooBusy();
  }

  private User register(DemoUser demoUser) throws StartupException {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      switch (accounts.register(
          demoUser.username(), demoUser.displayName(), DemoSeeder.PASSWORD, SignInOrigin.LOCAL)) {
        case RegistrationResult.Granted(SessionTokens grant, _) -> {
          return signOut(grant);
        }
        case RegistrationResult.UsernameTaken() -> {
          return users.findCredentials(demoUser.username()).orElseThrow().user();
        }
        case RegistrationResult.NotAdmitted() ->
            throw new IllegalStateException(
                "Registering a demo user must not require an invitation");
        case RegistrationResult.CommonPassword() ->
            throw new IllegalStateException("The demo password was rejected as too common");
        case RegistrationResult.Busy() -> StartupException.pause(RETRY_DELAY);
      }
    }
    throw tooBusy();
  }

  private User signOut(SessionTokens grant) {
    accounts.logout(grant.refreshToken());
    return grant.user();
  }

  private static StartupException tooBusy() {
    return new StartupException(
        "The server is too busy to register the demo users. Start it again with --demo.");
  }
}
