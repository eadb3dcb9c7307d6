package io.kodama.app.cli;

import io.kodama.app.DatabaseStartup;
import io.kodama.app.Preflight;
import io.kodama.core.audit.Exemption;
import io.kodama.platform.config.Config;
import io.kodama.platform.db.IdentitySequences;
import io.kodama.platform.preflight.Requirement;
import io.kodama.platform.runtime.StartupException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * Migrates an external database's schema as its owner, so that servers can run as a user that may
 * only modify rows.
 */
@Command(
    name = "migrate",
    description = {
      "Check an external database, advance sequences that are behind their tables, migrate the schema and exit.",
      "Run it as the database user that owns the schema (KODAMA_DB_USER). Servers that start in the"
          + " meantime wait for it to finish."
    },
    sortOptions = false)
@NotAudited(Exemption.MAINTENANCE)
final class MigrateCommand implements Callable<Integer> {

  /** The database may be starting at the same time. */
  private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(1);

  @Spec private @Nullable CommandSpec spec;

  @Override
  public Integer call() throws StartupException {
    var line = Objects.requireNonNull(spec).commandLine();
    Config config = ConfigFlags.load(line.getParseResult(), System.getenv());
    if (config.db().isEmpty()) {
      throw new StartupException(
          "db.url is not set. An embedded server migrates its own database at startup.");
    }
    Preflight preflight =
        Preflight.run(config, STARTUP_TIMEOUT).andReachableServices(config).enforce();
    if (preflight.fails(Requirement.CREATE_PRIVILEGE)) {
      throw preflight.refusal();
    }
    if (preflight.fails(Requirement.SEQUENCES)) {
      for (String sequence : IdentitySequences.advance(config.db().get())) {
        line.getOut()
            .println("Advanced the sequence " + sequence + ", which was behind its table.");
      }
      preflight = Preflight.run(config, STARTUP_TIMEOUT).andReachableServices(config);
    }
    preflight.unmet().forEach(found -> line.getErr().println("warning: " + found.describe()));
    line.getErr().flush();
    DatabaseStartup.open(config.db().get(), STARTUP_TIMEOUT, DatabaseStartup.NO_IDS).close();
    line.getOut().println("The schema is up to date.");
    line.getOut().flush();
    return 0;
  }
}
