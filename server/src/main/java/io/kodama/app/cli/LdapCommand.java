package io.kodama.app.cli;

import io.kodama.app.Installation;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.Exemption;
import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.feature.groups.GroupStore;
import io.kodama.feature.ldap.ConnectionCheck;
import io.kodama.feature.ldap.DirectorySync;
import io.kodama.feature.ldap.LdapConfig;
import io.kodama.feature.ldap.LdapSettings;
import io.kodama.feature.ldap.SyncReport;
import io.kodama.platform.config.Config;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.telemetry.Metrics;
import java.io.PrintWriter;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Tests the LDAP settings and syncs the directory, whether or not the server is running. */
@Command(
    name = "ldap",
    description = "Test the LDAP connection and sync users and groups.",
    subcommands = {LdapCommand.Check.class, LdapCommand.Sync.class})
final class LdapCommand extends CommandGroup {
  private static final InstantSource CLOCK = InstantSource.system();

  private static LdapConfig ldap(Config config) throws StartupException {
    return config
        .get(LdapSettings.GROUP)
        .orElseThrow(
            () ->
                new StartupException(
                    "LDAP is not configured. Set ldap.url; see docs/admin/ldap.md."));
  }

  @Command(
      name = "test",
      description = {
        "Test the connection, TLS, the service account and the searches.",
        "Changes nothing. Exits with 1 if a step fails."
      },
      sortOptions = false)
  @NotAudited(Exemption.READ_ONLY)
  static final class Check implements Callable<Integer> {
    @Spec private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws StartupException {
      var line = Objects.requireNonNull(spec).commandLine();
      var result = ConnectionCheck.run(loadSettings(line), CLOCK.instant());
      result
          .steps()
          .forEach(
              step ->
                  line.getOut()
                      .printf(
                          "%-6s  %-7s  %s%n",
                          step.ok() ? "ok" : "FAILED", step.name(), step.detail()));
      line.getOut().flush();
      return result.ok() ? 0 : 1;
    }

    /** Includes the stored settings, but also works before the first start of a server. */
    private static LdapConfig loadSettings(CommandLine line) throws StartupException {
      Config config = ConfigFlags.load(line.getParseResult(), System.getenv());
      try (Installation installation = Installation.open(config)) {
        config = installation.settings().current().config();
      } catch (StartupException e) {
        line.getErr().println("warning: Stored settings are not used. " + e.getMessage());
        line.getErr().flush();
      }
      return ldap(config);
    }
  }

  @Command(
      name = "sync",
      description = {
        "Sync users and groups now, and print all changes and problems.",
        "Exits with 1 if the sync fails or stops at the removal threshold."
      },
      sortOptions = false)
  @Audited({
    Action.DIRECTORY_SYNCED,
    Action.DIRECTORY_SYNC_STOPPED,
    Action.USER_CREATED,
    Action.MEMBER_ADDED,
    Action.USER_CHANGED,
    Action.USER_DEACTIVATED,
    Action.USER_REACTIVATED,
    Action.IDENTITY_LINKED,
    Action.GROUP_CREATED,
    Action.GROUP_CHANGED,
    Action.GROUP_DELETED,
    Action.GROUP_MEMBER_ADDED,
    Action.GROUP_MEMBER_REMOVED
  })
  static final class Sync extends InstallationCommand {
    @Option(
        names = "--dry-run",
        order = 1,
        description = "Print the changes without applying them.")
    private boolean dryRun;

    @Option(
        names = "--force",
        order = 1,
        description = "Apply the changes even if they exceed the removal threshold.")
    private boolean force;

    @Override
    int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
      ChatDatabase database = installation.stores().database();
      SyncReport report =
          new DirectorySync(
                  ldap(config),
                  database,
                  new GroupStore(database),
                  installation.ids(),
                  installation.clock(),
                  new JobRunner(new Metrics(), CLOCK))
              .run(new DirectorySync.Options(dryRun, force, Actor.OPERATOR))
              .orElseThrow(
                  () ->
                      new StartupException(
                          "A sync is already running. Try again when it has finished."));
      report.changes().forEach(out::println);
      report
          .problems()
          .forEach(problem -> out.println("Problem: " + problem.dn() + ": " + problem.detail()));
      String error = report.error();
      if (error != null) {
        throw new StartupException(error);
      }
      out.println(report.summary());
      if (dryRun) {
        out.println("This was a dry run. Nothing was changed.");
      }
      return 0;
    }
  }
}
