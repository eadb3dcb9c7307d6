package io.kodama.app.cli;

import io.kodama.app.Installation;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.Exemption;
import io.kodama.core.auth.ApiKeyService;
import io.kodama.core.auth.ApiKeyService.CreationResult;
import io.kodama.core.auth.ApiKeySettings;
import io.kodama.core.settings.RuntimeSettings;
import io.kodama.core.store.Right;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.user.ApiKey;
import io.kodama.core.user.ApiKeyStore;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.StartupException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Creates, lists and revokes API keys, whether or not the server is running. */
@Command(
    name = "apikey",
    description = {
      "Manage API keys.",
      "An application's backend uses an API key to create users, tokens and rooms, and to act on"
          + " behalf of users. Changes take effect on running servers within two seconds."
    },
    subcommands = {
      ApiKeyCommand.Create.class,
      ApiKeyCommand.ListAll.class,
      ApiKeyCommand.Revoke.class
    })
final class ApiKeyCommand extends CommandGroup {

  /** The base class of the subcommands, which opens and closes the installation. */
  abstract static class ApiKeySubcommand implements Callable<Integer> {

    @Spec private @Nullable CommandSpec spec;

    abstract int execute(ApiKeyService keys, PrintWriter out) throws StartupException;

    @Override
    public final Integer call() throws StartupException {
      var commandLine = Objects.requireNonNull(spec).commandLine();
      Config config = ConfigFlags.load(commandLine.getParseResult(), System.getenv());
      try (Installation installation = Installation.open(config)) {
        ChatDatabase database = installation.stores().database();
        InstantSource clock = installation.clock();
        ApiKeyService keys =
            new ApiKeyService(
                new ApiKeyStore(database),
                Optional.empty(),
                new RuntimeSettings(config, database, clock).supplier(ApiKeySettings.MAX_LIFETIME),
                clock);
        return execute(keys, commandLine.getOut());
      } finally {
        commandLine.getOut().flush();
      }
    }
  }

  /** Prints only the key, for use in scripts. */
  @Command(
      name = "create",
      description = {
        "Create an API key and print it.",
        "The key is shown only once, because only its hash is stored. Send it in this header:"
            + " Authorization: Bearer kdm_…"
      },
      sortOptions = false)
  @Audited({Action.API_KEY_MADE, Action.API_KEY_REVOKED})
  static final class Create extends ApiKeySubcommand {

    @Parameters(
        paramLabel = "NAME",
        description = "Name of the key: 1 to 64 characters from A-Z a-z 0-9 . _ -")
    private String name = "";

    @Option(
        names = "--rights",
        split = ",",
        paramLabel = "RIGHT,…",
        description = {
          "Permissions of the key: read (read-only requests), write (user actions, on behalf of a"
              + " user) and manage (administration).",
          "Default: all three."
        })
    private Set<Right> rights = EnumSet.allOf(Right.class);

    @Option(
        names = "--expires-in",
        paramLabel = "DURATION",
        description = {
          "Lifetime of the key, such as 90d or 12h.",
          "Default: api-keys.max-lifetime, or unlimited."
        })
    private @Nullable String expiresIn;

    private @Nullable Duration lifetime() throws StartupException {
      try {
        return expiresIn == null ? null : ApiKeySettings.LIFETIME.parser().apply(expiresIn);
      } catch (IllegalArgumentException e) {
        throw new StartupException(
            "--expires-in must be " + ApiKeySettings.LIFETIME.allowed() + ".", e);
      }
    }

    @Override
    int execute(ApiKeyService keys, PrintWriter out) throws StartupException {
      return switch (keys.create(name, rights, lifetime())) {
        case CreationResult.Created created -> {
          out.println(created.key());
          yield 0;
        }
        case CreationResult.LifetimeTooLong _ ->
            throw new StartupException(
                "--expires-in exceeds api-keys.max-lifetime. Omit it to use the maximum.");
        case CreationResult.NameTaken() ->
            throw new StartupException(
                "An API key named %s already exists. Revoke it first, or choose another name."
                    .formatted(name));
        case CreationResult.InvalidName() ->
            throw new StartupException(
                "'%s' is not a valid key name. Use 1 to 64 characters from A-Z a-z 0-9 . _ - (the name %s is reserved)."
                    .formatted(name, ApiKeyService.CONFIGURED_NAME));
      };
    }
  }

  @Command(
      name = "list",
      description =
          "List API keys with their permissions and their creation, expiry and revocation times.",
      sortOptions = false)
  @NotAudited(Exemption.READ_ONLY)
  static final class ListAll extends ApiKeySubcommand {

    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'").withZone(ZoneOffset.UTC);

    private static String describeEnd(ApiKey key) {
      String label =
          switch (key.stateAt(Instant.now())) {
            case ACTIVE -> ", expires ";
            case EXPIRED -> ", expired ";
            case REVOKED -> ", revoked ";
          };
      Instant end = key.revokedAt() == null ? key.expiresAt() : key.revokedAt();
      return end == null ? "" : label + TIME.format(end);
    }

    @Override
    int execute(ApiKeyService keys, PrintWriter out) {
      List<ApiKey> all = keys.list();
      if (all.isEmpty()) {
        out.println("There are no API keys. Create one with: kodama apikey create NAME");
        return 0;
      }
      int width = all.stream().mapToInt(key -> key.name().length()).max().orElse(0);
      for (ApiKey key : all) {
        out.printf(
            "%-" + width + "s  created %s%s%s%n",
            key.name(),
            TIME.format(key.createdAt()),
            describeEnd(key),
            describeRights(key.rights()));
      }
      return 0;
    }
  }

  /** Describes the rights of a restricted key. Empty for a key with all rights. */
  private static String describeRights(Set<Right> rights) {
    return rights.size() == Right.values().length
        ? ""
        : rights.stream()
            .map(right -> right.name().toLowerCase(Locale.ROOT))
            .collect(Collectors.joining(",", ", rights: ", ""));
  }

  @Command(name = "revoke", description = "Revoke an API key.", sortOptions = false)
  @Audited(Action.API_KEY_REVOKED)
  static final class Revoke extends ApiKeySubcommand {

    @Parameters(paramLabel = "NAME", description = "Name of an active key.")
    private String name = "";

    @Override
    int execute(ApiKeyService keys, PrintWriter out) throws StartupException {
      if (!keys.revoke(name)) {
        throw new StartupException("There is no active API key named " + name + ".");
      }
      out.println("Revoked the API key " + name + ".");
      return 0;
    }
  }
}
