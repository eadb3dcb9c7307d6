package io.kodama.app.cli;

import io.kodama.app.Server;
import io.kodama.app.StandaloneProcess;
import io.kodama.app.demo.DemoScript;
import io.kodama.app.demo.DemoSeeder;
import io.kodama.app.demo.DemoSettings;
import io.kodama.core.audit.Exemption;
import io.kodama.core.user.UserStore.User;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.runtime.CarrierThreads;
import io.kodama.platform.runtime.DiskSpace;
import io.kodama.platform.runtime.HeapSizer;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.runtime.SystemdService;
import io.kodama.platform.runtime.Version;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** Runs the server until it receives a stop signal. */
@Command(
    name = "run",
    description = {
      "Run the server until it receives Ctrl-C or SIGTERM.",
      "By default, it runs as an embedded server: one process with a bundled PostgreSQL database."
    },
    footer = {
      "",
      "Every setting in docs/reference/settings.md is also available as a flag",
      "(--gateway.drain=5s) and as an environment variable (KODAMA_GATEWAY_DRAIN=5s)."
    },
    sortOptions = false)
@NotAudited(Exemption.DISPATCHER)
final class RunCommand implements Callable<Integer> {

  private static final Logger LOG = LoggerFactory.getLogger(RunCommand.class);
  private static final Job HEAP_SIZING = Job.delayed("heap-sizing", HeapSizer.PERIOD);

  @Option(
      names = "--demo",
      order = 1,
      description = {
        "Start with sample users and conversations.",
        "The demo uses its own data directory and accepts only local connections, unless --data or"
            + " --host is set."
      })
  private boolean demo;

  @Spec private @Nullable CommandSpec spec;

  @Override
  public Integer call() throws Exception {
    SighupHandler sighup = SighupHandler.register();
    var line = Objects.requireNonNull(spec).commandLine();
    ParseResult parsed = line.getParseResult();
    Config config =
        demo
            ? ConfigFlags.loadForDemo(parsed, System.getenv())
            : ConfigFlags.load(parsed, System.getenv());
    if (demo && !config.roles().contains(ServerRole.API)) {
      throw new StartupException("--demo requires the api role in this process.");
    }
    if (config.composition() == Composition.STANDALONE) {
      runStandalone(config, sighup);
    } else {
      Server server = demo ? Server.startForDemo(config) : Server.start(config);
      List<User> demoUsers = demo ? addDemo(server) : List.of();
      ShutdownHook.install(server, config.gateway().drain());
      onStarted(config, server, sighup, demoUsers);
    }
    new CountDownLatch(1).await();
    return 0;
  }

  private void runStandalone(Config config, SighupHandler sighup)
      throws StartupException, InterruptedException {
    if (demo) {
      throw new StartupException(
          "--demo would add accounts with a public password to the database at db.url. Add `--composition=embedded --db.url=` to run it on its own database.");
    }
    StandaloneProcess process = new StandaloneProcess(config);
    Thread hook = ShutdownHook.install(process, config.gateway().drain());
    try {
      process.run(server -> onStarted(config, server, sighup, List.of()));
    } catch (StartupException | RuntimeException | Error e) {
      Runtime.getRuntime().removeShutdownHook(hook); // it would exit with 0
      throw e;
    }
  }

  private static void onStarted(
      Config config, Server server, SighupHandler sighup, List<User> demoUsers) {
    sighup.onReload(server::reload);
    logStartupInfo(config);
    announce(config, server, demoUsers);
    HeapSizer.create().ifPresent(sizer -> server.jobs().schedule(HEAP_SIZING, sizer::adjust));
    Thread.ofPlatform().name("carrier-threads").daemon().start(RunCommand::reduceCarrierThreads);
  }

  private static void reduceCarrierThreads() {
    try {
      CarrierThreads.reduceAfterStartup();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static List<User> addDemo(Server server) throws StartupException {
    try {
      DemoSeeder seeder = server.demo().orElseThrow();
      List<User> users = seeder.seed(DemoScript.STUDIO);
      seeder.offerSignIn(users);
      return users;
    } catch (StartupException | RuntimeException e) {
      server.close();
      throw e;
    }
  }

  /** Logs the version, the data folder and the free disk space. */
  private static void logStartupInfo(Config config) {
    LOG.info(
        "Kodama {}, data in {}, {}",
        Version.text(),
        config.dataDir().toAbsolutePath().normalize(),
        DiskSpace.of(config.dataDir()).describeFree());
  }

  private static void announce(Config config, Server server, List<User> demoUsers) {
    Optional<String> setupCode = server.issueSetupCode();
    boolean everywhere = List.of("0.0.0.0", "::").contains(config.http().host());
    Logging.ANNOUNCEMENTS.info(
        "Listening on {}{}", server.listenAddress(), everywhere ? " (all network interfaces)" : "");
    setupCode.ifPresent(code -> announceSetup(config, server, code));
    Logging.ANNOUNCEMENTS.info("Kodama is ready at {}", server.url());
    if (config.roles().size() < ServerRole.values().length) {
      String roles =
          config.roles().stream()
              .map(role -> role.name().toLowerCase(Locale.ROOT))
              .collect(Collectors.joining(", "));
      Logging.ANNOUNCEMENTS.info("Process {} has the roles: {}", config.serverName(), roles);
    }
    if (!demoUsers.isEmpty()) {
      announceDemo(config, demoUsers);
    }
    if (SystemdService.isThisProcess()) {
      Logging.ANNOUNCEMENTS.info(
          CommandLinks.publicAddress(config.http())
              .map(address -> "Public URL: " + address)
              .orElse("Set http.public-url to the address that users open from other machines"));
    } else {
      Logging.ANNOUNCEMENTS.info("Press Ctrl-C to stop");
    }
  }

  /** The code is in the fragment, which browsers send to neither the server nor a proxy. */
  private static void announceSetup(Config config, Server server, String code) {
    Optional<String> publicAddress = CommandLinks.publicAddress(config.http());
    Logging.ANNOUNCEMENTS.info(
        "To create the first administrator, open this setup link{}: {}/#setup={}",
        publicAddress.isPresent() ? "" : " (on another machine, with this server's address)",
        publicAddress.orElse(server.url() + config.http().basePath()),
        code);
  }

  private static void announceDemo(Config config, List<User> users) {
    String names =
        users.stream()
            .map(user -> user.username() + (user.admin() ? " (administrator)" : ""))
            .collect(Collectors.joining(", "));
    Logging.ANNOUNCEMENTS.info("Sign in as {}; the password is {}", names, DemoSeeder.PASSWORD);
    Logging.ANNOUNCEMENTS.info(
        DemoSettings.isLoopbackOnly(config)
            ? "The demo accepts only local connections. Use --host 0.0.0.0 to allow other machines"
            : "The demo is reachable from other machines and its password is public. Do not store"
                + " private data in it");
  }
}
