package io.kodama.app.cli;

import io.kodama.app.Installation;
import io.kodama.core.api.CoreStores;
import io.kodama.core.store.Actor;
import io.kodama.core.user.UserStore.Credentials;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.Enrolment;
import io.kodama.feature.signin.Enrolment.Outcome;
import io.kodama.feature.signin.password.ResetCodes;
import io.kodama.feature.signin.password.ResetStore;
import io.kodama.feature.signin.twofactor.SecondStepStore;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.StartFailure;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Creates accounts and resets passwords, whether or not the server is running. */
@Command(
    name = "user",
    description = "Makes accounts, a new server's first too, and helps who cannot sign in.",
    subcommands = {UserCommand.Create.class, UserCommand.Reset.class})
final class UserCommand implements Runnable {

  private static final InstantSource CLOCK = InstantSource.system();

  @Spec private @Nullable CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        Objects.requireNonNull(spec).commandLine(), "Say what to do: create or reset.");
  }

  private static String resetPath(CoreStores stores, User user) throws StartFailure {
    return new ResetCodes(new ResetStore(stores.database()), CLOCK)
        .make(user.userId(), Actor.OPERATOR)
        .map(made -> "/reset/" + made.code())
        .orElseThrow(() -> new StartFailure("the user was removed at this moment"));
  }

  /** Prints only the link, for use in scripts. */
  @Command(
      name = "create",
      description = {
        "Makes an account and prints a link with which its owner chooses a password.",
        "The link is good once, for a day. Exits with 3 when there is a user of that name."
      },
      sortOptions = false)
  static final class Create extends OnInstallation {

    @Parameters(
        paramLabel = "NAME",
        description = "a user name: letters, digits and . _ - ; 64 at most")
    private String name = "";

    @Option(names = "--admin", order = 1, description = "Have them administer the server.")
    private boolean admin;

    @Option(
        names = "--display-name",
        order = 1,
        paramLabel = "TEXT",
        description = "The name that others see; the user name unless given.")
    private @Nullable String displayName;

    @Option(
        names = "--password-file",
        order = 1,
        paramLabel = "FILE",
        description = {
          "Takes the password from the first line of a file, and prints no link; /dev/stdin for"
              + " one",
          "that a program writes."
        })
    private @Nullable Path passwordFile;

    @Override
    int work(Installation installation, Config config, PrintWriter out) throws StartFailure {
      CoreStores stores = installation.stores();
      Enrolment enrolment = new Enrolment(stores.database(), installation.ids(), CLOCK);
      String password = passwordFile == null ? null : firstLine(passwordFile);
      return switch (enrolment.make(name, displayName, password, admin, Actor.OPERATOR)) {
        case Outcome.Made(User user) -> {
          if (password == null) {
            out.println(link(config, resetPath(stores, user)));
          }
          yield 0;
        }
        case Outcome.NameTaken() -> {
          tell("there is a user named " + name + " already");
          yield DONE_BEFORE;
        }
        case Outcome.Invalid(String reason) -> throw new StartFailure(reason);
      };
    }

    private static String firstLine(Path file) throws StartFailure {
      try (var lines = Files.lines(file)) {
        return lines.findFirst().orElse("");
      } catch (IOException | RuntimeException e) {
        throw new StartFailure("the password cannot be read from %s: %s".formatted(file, e), e);
      }
    }
  }

  /** Prints only the link, for use in scripts. */
  @Command(
      name = "reset",
      description = {
        "Prints a link with which a user chooses a new password.",
        "It is good once, for a day, and ends all sign-ins of the user when it is used."
      },
      sortOptions = false)
  static final class Reset extends OnInstallation {

    @Parameters(paramLabel = "NAME", description = "a user name")
    private String name = "";

    @Option(
        names = "--second-step",
        order = 1,
        description =
            "Ask them for the password alone again: they have lost their authenticator app.")
    private boolean secondStep;

    @Override
    int work(Installation installation, Config config, PrintWriter out) throws StartFailure {
      User user =
          installation
              .stores()
              .users()
              .credentials(name)
              .map(Credentials::user)
              .orElseThrow(() -> new StartFailure("there is no user named " + name));
      if (secondStep) {
        new SecondStepStore(installation.stores().database())
            .turnOff(user.userId(), Actor.OPERATOR, CLOCK.instant());
      }
      out.println(link(config, resetPath(installation.stores(), user)));
      return 0;
    }
  }
}
