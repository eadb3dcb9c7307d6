package io.kodama.app.cli;

import io.kodama.app.DatabaseStartup;
import io.kodama.app.IngestProbes;
import io.kodama.app.Installation;
import io.kodama.app.ServiceOwnership;
import io.kodama.core.api.CoreStores;
import io.kodama.core.audit.Exemption;
import io.kodama.core.ingest.ledger.IngestLedger;
import io.kodama.core.installation.InstallationIdentityStore;
import io.kodama.core.store.CassandraSettings;
import io.kodama.feature.attachments.BlobStores;
import io.kodama.feature.attachments.StorageOwnership;
import io.kodama.feature.health.Symptom;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.db.Database;
import io.kodama.platform.ids.IdGenerator;
import io.kodama.platform.ids.NodeNumber;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Manages an installation's ID and the services that it owns. */
@Command(
    name = "installation",
    description = "Manage the installation's ID and the services that it owns.",
    subcommands = {
      IdentityCommand.NewId.class,
      IdentityCommand.Claim.class,
      IdentityCommand.DismissLoss.class
    })
final class IdentityCommand extends CommandGroup {

  /** Opens only the database, because the configured Cassandra keyspace may be the original's. */
  abstract static class DatabaseCommand implements Callable<Integer> {

    @Spec private @Nullable CommandSpec spec;

    /** Returns the text to print. */
    abstract String execute(Config config, Database database) throws StartupException;

    @Override
    public final Integer call() throws StartupException {
      var line = Objects.requireNonNull(spec).commandLine();
      Config config = ConfigFlags.load(line.getParseResult(), System.getenv());
      if (config.composition() == Composition.CLUSTER) {
        try (CoreStores stores =
            DatabaseStartup.open(
                config.db().orElseThrow(), Duration.ZERO, DatabaseStartup.NO_IDS)) {
          line.getOut().println(execute(config, stores.database()));
        }
      } else {
        try (Installation installation = Installation.open(config)) {
          line.getOut().println(execute(config, installation.stores().database()));
        }
      }
      line.getOut().flush();
      return 0;
    }
  }

  @Command(
      name = "new-id",
      description = {
        "Give a copy of a database its own installation ID, for example for staging.",
        "Run it before the copy's first start. Do not run it on a restored database that replaces the original."
      },
      sortOptions = false)
  @NotAudited(Exemption.MAINTENANCE)
  static final class NewId extends DatabaseCommand {

    /** Files are ordered by the original's clock, which may be ahead of this machine's. */
    private static final Duration CLOCK_MARGIN = Duration.ofHours(1);

    @Option(
        names = "--undo",
        description = "Restore the original ID, if the command was run by mistake.")
    private boolean undo;

    @Override
    String execute(Config config, Database database) {
      InstallationIdentityStore store = new InstallationIdentityStore(database);
      String before = store.get().id();
      if (undo) {
        store.restoreOriginalId();
      } else {
        store.assignNewId(
            new IdGenerator(
                    NodeNumber.fixed(0), InstantSource.offset(InstantSource.system(), CLOCK_MARGIN))
                .getAsLong());
      }
      return "The installation ID is now %s. It was %s. Restart any server that uses this database."
          .formatted(store.get().id(), before);
    }
  }

  @Command(
      name = "claim",
      description = {
        "Declare that no other installation uses a configured service.",
        "Read docs/admin/shared-services.md first: a wrong claim can destroy the other installation's data."
      },
      sortOptions = false)
  @NotAudited(Exemption.MAINTENANCE)
  static final class Claim extends DatabaseCommand {

    @Parameters(paramLabel = "SERVICE", description = "rabbitmq, redis, cassandra or files.")
    private String service = "";

    @Override
    String execute(Config config, Database database) throws StartupException {
      InstallationIdentityStore store = new InstallationIdentityStore(database);
      switch (service) {
        case "rabbitmq" -> cluster(config, database).claimRabbit();
        case "redis" -> cluster(config, database).claimRedis();
        case "cassandra" ->
            store.claimKeyspace(
                config.get(CassandraSettings.GROUP).orElseThrow(this::notConfigured).keyspace());
        case "files" -> {
          store.claimFiles();
          claimStorage(config, database);
        }
        default ->
            throw new StartupException(
                "Unknown service '%s'. Use rabbitmq, redis, cassandra or files."
                    .formatted(service));
      }
      return "Claimed %s for installation %s.".formatted(service, store.get().id());
    }

    private static void claimStorage(Config config, Database database) throws StartupException {
      try (Lifecycle lifecycle = new Lifecycle()) {
        BlobStores.Backend storage =
            BlobStores.open(config, new Metrics(), InstantSource.system(), lifecycle).orElse(null);
        new StorageOwnership(config, database, storage).claim();
      } catch (IOException e) {
        throw new StartupException(
            "Failed to claim the file storage (%s). Check files.dir and files.s3."
                .formatted(StartupException.rootMessage(e)),
            e);
      }
    }

    private ServiceOwnership cluster(Config config, Database database) throws StartupException {
      if (config.composition() != Composition.CLUSTER) {
        throw notConfigured();
      }
      return ServiceOwnership.of(config, database);
    }

    private StartupException notConfigured() {
      return new StartupException(
          "Cannot claim %s, because it is not configured. Pass the cluster's settings with --config."
              .formatted(service));
    }
  }

  @Command(
      name = "dismiss-loss",
      description = "End the health problem about lost messages. A later loss is reported again.",
      sortOptions = false)
  @NotAudited(Exemption.MAINTENANCE)
  static final class DismissLoss extends DatabaseCommand {

    @Override
    String execute(Config config, Database database) {
      IngestLedger ledger =
          new IngestLedger(database, new InstallationIdentityStore(database).get().id());
      Optional<Symptom> loss = IngestProbes.loss(ledger);
      if (loss.isEmpty()) {
        return "No loss is reported.";
      }
      ledger.dismissLoss();
      return "Dismissed the report of lost messages: " + loss.get().detail() + ".";
    }
  }
}
