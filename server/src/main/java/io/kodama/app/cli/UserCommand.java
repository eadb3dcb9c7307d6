package io.kodama.app.cli;

import io.kodama.app.Installation;
import io.kodama.core.api.CoreStores;
import io.kodama.core.audit.Action;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.store.Actor;
import io.kodama.core.user.DeactivationSource;
import io.kodama.core.user.UserStore.Credentials;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.admin.ConfiguredAdminStore;
import io.kodama.feature.groups.Group;
import io.kodama.feature.groups.GroupStore;
import io.kodama.feature.signin.AccountCreator;
import io.kodama.feature.signin.AccountCreator.Outcome;
import io.kodama.feature.signin.LostDeviceStore;
import io.kodama.feature.signin.password.PasswordResetCodes;
import io.kodama.feature.signin.password.PasswordResetStore;
import io.kodama.feature.signin.policy.SignInPolicySettings;
import io.kodama.feature.signin.policy.SignInPolicyStore;
import io.kodama.feature.signin.policy.SignInRules;
import io.kodama.feature.users.UserAdminStore;
import io.kodama.feature.users.UserAdminStore.UpdateResult;
import io.kodama.feature.users.UsernameChanges;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.StartupException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages accounts and resets passwords, whether or not the server is running. */
@Command(
    name = "user",
    description = "List, create, change and deactivate user accounts, and reset passwords.",
    subcommands = {
      UserListCommand.class,
      UserCommand.Create.class,
      UserCommand.Change.class,
      UserCommand.Reset.class,
      UserCommand.Deactivate.class,
      UserCommand.Reactivate.class
    })
final class UserCommand extends CommandGroup {

  private static User requireUser(CoreStores stores, String name) throws StartupException {
    return stores
        .users()
        .findCredentials(name)
        .map(Credentials::user)
        .orElseThrow(() -> new StartupException("There is no user named " + name + "."));
  }

  private static String resetPath(CoreStores stores, User user) throws StartupException {
    return new PasswordResetCodes(
            new PasswordResetStore(stores.database()), stores.database().clock().source())
        .create(user.userId(), Actor.OPERATOR)
        .map(created -> "/reset/" + created.code())
        .orElseThrow(
            () -> new StartupException("The user was deleted while the command was running."));
  }

  /** Prints only the link, for use in scripts. */
  @Command(
      name = "create",
      description = {
        "Create a user and print a link for setting the password.",
        "The link can be used once and expires after one day. Exits with 3 if the user already"
            + " exists."
      },
      sortOptions = false)
  @Audited({Action.USER_REGISTERED, Action.MEMBER_ADDED, Action.ADMIN_NAMED, Action.RESET_MADE})
  static final class Create extends InstallationCommand {

    @Parameters(paramLabel = "NAME", description = "Username: up to 64 letters, digits and . _ -")
    private String name = "";

    @Option(names = "--admin", order = 1, description = "Make the user a server administrator.")
    private boolean admin;

    @Option(
        names = "--display-name",
        order = 1,
        paramLabel = "TEXT",
        description = "Display name. Default: the username.")
    private @Nullable String displayName;

    @Option(
        names = "--password-file",
        order = 1,
        paramLabel = "FILE",
        description = {
          "Read the password from the first line of this file instead of printing a link.",
          "Use /dev/stdin to read it from a pipe."
        })
    private @Nullable Path passwordFile;

    @Override
    int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
      CoreStores stores = installation.stores();
      AccountCreator creator =
          new AccountCreator(
              stores.database(),
              config.get(SignInPolicySettings.GROUP),
              installation.ids(),
              stores.database().clock().source());
      String password = passwordFile == null ? null : firstLine(passwordFile);
      return switch (creator.createAccount(name, displayName, password, admin, Actor.OPERATOR)) {
        case Outcome.Created(User user) -> {
          new ConfiguredAdminStore(stores.database()).assign(List.of(user));
          if (password == null) {
            out.println(link(config, resetPath(stores, user)));
          }
          yield 0;
        }
        case Outcome.UsernameTaken() -> {
          if (Group.parseHandle(name)
              .flatMap(new GroupStore(stores.database())::findByHandle)
              .isPresent()) {
            throw new StartupException(
                "A group has the handle " + name + ". Choose another username.");
          }
          printToStderr("A user named " + name + " already exists.");
          yield EXIT_ALREADY_DONE;
        }
        case Outcome.Invalid(String reason) -> throw new StartupException(reason);
      };
    }

    private static String firstLine(Path file) throws StartupException {
      try (var lines = Files.lines(file)) {
        return lines.findFirst().orElse("");
      } catch (IOException | RuntimeException e) {
        throw new StartupException("Failed to read the password from %s: %s".formatted(file, e), e);
      }
    }
  }

  /** Prints only the link, for use in scripts. */
  @Command(
      name = "reset",
      description = {
        "Print a password reset link for a user.",
        "The link can be used once and expires after one day. Using it ends all of the user's"
            + " sessions."
      },
      sortOptions = false)
  @Audited({
    Action.RESET_MADE,
    Action.SECOND_STEP_OFF,
    Action.PASSKEY_REMOVED,
    Action.SIGN_IN_ENDED
  })
  static final class Reset extends InstallationCommand {

    @Parameters(paramLabel = "NAME", description = "Username.")
    private String name = "";

    @Option(
        names = "--second-step",
        order = 1,
        description =
            "Also lock out a lost device: remove the user's authenticator app and passkeys, and end"
                + " all sessions now.")
    private boolean resetTwoFactor;

    @Override
    int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
      User user = requireUser(installation.stores(), name);
      SignInRules rules =
          new SignInRules(
              new SignInPolicyStore(installation.stores().database()),
              () -> config.get(SignInPolicySettings.GROUP));
      if (rules.requiresSso(user.userId())) {
        printToStderr(
            "The sign-in policy requires single sign-on for %s. To make the link work, run: kodama config set %s"
                .formatted(
                    name,
                    user.admin()
                        ? "sign-in.emergency-admins=" + user.userId()
                        : "sign-in.sso-only=false"));
      }
      if (resetTwoFactor) {
        new LostDeviceStore(installation.stores().database(), rules)
            .resetTwoFactor(user.userId(), Actor.OPERATOR, installation.clock().instant());
      }
      out.println(link(config, resetPath(installation.stores(), user)));
      return 0;
    }
  }

  private static int setDeactivated(
      CoreStores stores, String name, boolean deactivated, PrintWriter out)
      throws StartupException {
    UpdateResult result =
        new UserAdminStore(stores.database())
            .update(
                requireUser(stores, name).userId(),
                UserAdminStore.Update.ofDeactivated(DeactivationSource.CLI, deactivated),
                Actor.OPERATOR,
                stores.database().clock().source().instant());
    if (result instanceof UpdateResult.LastAdmin) {
      throw new StartupException(
          name + " is the last administrator. Make another user an administrator first.");
    }
    if (!(result instanceof UpdateResult.Done)) {
      throw new StartupException("The user was deleted while the command was running.");
    }
    out.printf("%s: %s%n", name, deactivated ? "deactivated" : "active");
    return 0;
  }

  @Command(
      name = "deactivate",
      description = "Deactivate a user, and revoke the user's sessions and tokens.",
      sortOptions = false)
  @Audited({Action.USER_DEACTIVATED, Action.USER_CHANGED})
  static final class Deactivate extends InstallationCommand {
    @Parameters(paramLabel = "NAME", description = "Username.")
    private String name = "";

    @Override
    int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
      return setDeactivated(installation.stores(), name, true, out);
    }
  }

  @Command(name = "reactivate", description = "Reactivate a deactivated user.", sortOptions = false)
  @Audited({Action.USER_REACTIVATED, Action.USER_CHANGED})
  static final class Reactivate extends InstallationCommand {
    @Parameters(paramLabel = "NAME", description = "Username.")
    private String name = "";

    @Override
    int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
      return setDeactivated(installation.stores(), name, false, out);
    }
  }

  /** Running servers apply the change within a second. */
  @Command(
      name = "set",
      description =
          "Change a user's username, email address, guest or user manager role, or end date.",
      sortOptions = false)
  @Audited({
    Action.USER_CHANGED,
    Action.USER_MANAGER_GRANTED,
    Action.USER_MANAGER_REVOKED,
    Action.MEMBER_ROLE_CHANGED
  })
  static final class Change extends InstallationCommand {
    @Parameters(paramLabel = "NAME", description = "Username.")
    private String name = "";

    @Option(
        names = "--username",
        order = 1,
        paramLabel = "NAME",
        description = "New username. The old one stays reserved.")
    private @Nullable String username;

    @Option(
        names = "--email",
        order = 1,
        paramLabel = "ADDRESS",
        description = "Email address. An empty value removes it.")
    private @Nullable String email;

    @Option(
        names = "--guest",
        order = 1,
        arity = "1",
        paramLabel = "true|false",
        description = "A guest sees only their own rooms and the members of those rooms.")
    private @Nullable Boolean guest;

    @Option(
        names = "--user-manager",
        order = 1,
        arity = "1",
        paramLabel = "true|false",
        description = "A user manager can invite, deactivate and sign out members and guests.")
    private @Nullable Boolean userManager;

    @Option(
        names = "--expires",
        order = 1,
        paramLabel = "TIME",
        description =
            "When to deactivate the account, such as 2030-04-01T00:00:00+09:00, or never.")
    private @Nullable String expires;

    @Override
    int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
      if (Stream.of(username, email, guest, userManager, expires).allMatch(Objects::isNull)) {
        throw new StartupException(
            "Nothing to change. Use --username, --email, --guest, --user-manager or --expires.");
      }
      UpdateResult result = update(installation.stores(), config);
      if (result instanceof UpdateResult.IsGuest) {
        throw new StartupException(
            "A user who is an administrator or a user manager cannot be a guest. Remove one of the two roles.");
      }
      if (result instanceof UpdateResult.IsBot) {
        throw new StartupException("A bot cannot be a user manager.");
      }
      if (!(result instanceof UpdateResult.Done(var user, _))) {
        throw new StartupException("The user was deleted while the command was running.");
      }
      out.printf(
          "%s: guest=%s expires=%s%s%n",
          user.user().username(),
          user.access().guest(),
          Objects.toString(user.access().expiresAt(), "never"),
          user.userManager() ? " user-manager=true" : "");
      return 0;
    }

    private UpdateResult update(CoreStores stores, Config config) throws StartupException {
      try {
        var change =
            new UserAdminStore.Update(
                Optional.empty(),
                Optional.ofNullable(email).map(RequestFields::email),
                Optional.empty(),
                Optional.empty(),
                Optional.ofNullable(guest),
                expiry(),
                Optional.ofNullable(userManager));
        return new UsernameChanges(
                stores.database(), config.auth().admins(), stores.database().clock().source())
            .update(requireUser(stores, name).userId(), change, username, Actor.OPERATOR);
      } catch (ApiException e) {
        throw new StartupException(e.detail(), e);
      }
    }

    private Optional<UserAdminStore.Expiry> expiry() throws StartupException {
      try {
        return Optional.ofNullable(expires)
            .map(
                text ->
                    new UserAdminStore.Expiry(
                        text.equals("never")
                            ? null
                            : RequestFields.optionalTime(text, "--expires")));
      } catch (ApiException e) {
        throw new StartupException(e.getMessage() + ", or never.", e);
      }
    }
  }
}
