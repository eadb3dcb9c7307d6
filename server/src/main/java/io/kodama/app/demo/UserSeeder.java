package io.kodama.app.demo;

import io.kodama.app.demo.DemoScript.DemoUser;
import io.kodama.core.auth.AccountName;
import io.kodama.core.auth.SignInOrigin;
import io.kodama.core.rest.ApiException;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.Credentials;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.AccountService;
import io.kodama.feature.signin.RegistrationGrant;
import io.kodama.feature.signin.RegistrationService;
import io.kodama.feature.signin.RegistrationService.RegistrationResult;
import io.kodama.feature.signin.password.PasswordHasher;
import io.kodama.platform.runtime.StartupException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Registers the demo's users. */
record UserSeeder(UserStore users, AccountService accounts, RegistrationService registrations) {

  private static final int MAX_ATTEMPTS = 10;
  private static final Duration RETRY_DELAY = Duration.ofMillis(20);

  /** Returns the users in the given order. Registers none if another user has one of the names. */
  List<User> seed(List<DemoUser> demoUsers) throws StartupException {
    for (DemoUser demoUser : demoUsers) {
      requireDemoAccount(demoUser);
    }
    List<User> registered = new ArrayList<>();
    for (DemoUser demoUser : demoUsers) {
      Optional<User> existing = find(demoUser);
      registered.add(existing.isPresent() ? existing.get() : register(demoUser));
    }
    return List.copyOf(registered);
  }

  private void requireDemoAccount(DemoUser demoUser) throws StartupException {
    Optional<User> existing = find(demoUser);
    if (existing.isPresent() && !hasDemoPassword(existing.get())) {
      throw new StartupException(
          "The demo needs a user named %s, but that account has a different password. Use --demo with an empty data directory."
              .formatted(demoUser.username()));
    }
  }

  private Optional<User> find(DemoUser demoUser) {
    return users.findCredentials(demoUser.username()).map(Credentials::user);
  }

  private boolean hasDemoPassword(User user) throws StartupException {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      var verdict = accounts.verifyPassword(user.userId(), DemoSeeder.PASSWORD);
      if (verdict != PasswordHasher.Verdict.BUSY) {
        return verdict == PasswordHasher.Verdict.MATCHES;
      }
      StartupException.pause(RETRY_DELAY);
    }
    throw tooBusy();
  }

  private User register(DemoUser demoUser) throws StartupException {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      switch (tryRegister(demoUser)) {
        case RegistrationResult.Created created -> {
          if (!registrations.rules().policy().restrictsSessions()) {
            // The user list then shows a last sign-in.
            accounts.logout(registrations.signIn(created).refreshToken());
          }
          return created.user();
        }
        case RegistrationResult.UsernameTaken() -> {
          return users.findCredentials(demoUser.username()).orElseThrow().user();
        }
        case RegistrationResult.AccountExists(), RegistrationResult.NotAdmitted() ->
            throw new IllegalStateException(
                "Registering a demo user must not require an invitation");
        case RegistrationResult.CommonPassword() ->
            throw new IllegalStateException("The demo password was rejected as too common");
        case RegistrationResult.Busy() -> StartupException.pause(RETRY_DELAY);
      }
    }
    throw tooBusy();
  }

  private RegistrationResult tryRegister(DemoUser demoUser) throws StartupException {
    try {
      return registrations.register(
          new AccountName(demoUser.username(), demoUser.displayName()),
          DemoSeeder.PASSWORD,
          SignInOrigin.LOCAL,
          new RegistrationGrant.Open());
    } catch (ApiException e) {
      throw new StartupException(
          "The sign-in policy rejects the demo users. Start without --demo, or remove the sign-in settings.",
          e);
    }
  }

  private static StartupException tooBusy() {
    return new StartupException(
        "The server is too busy to register the demo users. Start it again with --demo.");
  }
}
