package io.kodama.app;

import io.kodama.app.backup.NightlyBackups;
import io.kodama.app.demo.DemoAccounts;
import io.kodama.app.demo.DemoSeeder;
import io.kodama.core.api.CoreStores;
import io.kodama.core.auth.AccessTokens;
import io.kodama.core.auth.RevocationCache;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DataExpiry;
import io.kodama.core.feature.Feature;
import io.kodama.core.gateway.Gateway;
import io.kodama.core.presence.OnlineFilter;
import io.kodama.core.rest.Api;
import io.kodama.core.rules.BackendSettings;
import io.kodama.core.settings.RuntimeSettings;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.attachments.AttachmentsFeature;
import io.kodama.feature.calls.CallsFeature;
import io.kodama.feature.integrations.IntegrationsFeature;
import io.kodama.feature.scheduled.ScheduledMessagesFeature;
import io.kodama.feature.signin.SetupCodeStore;
import io.kodama.feature.signin.SignInFeature;
import io.kodama.feature.users.ErasureFollowUp;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.HttpConfig;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.db.ActiveLock;
import io.kodama.platform.http.HttpFrontend;
import io.kodama.platform.http.Manual;
import io.kodama.platform.http.NetworkGate;
import io.kodama.platform.http.NetworkSettings;
import io.kodama.platform.http.Readiness;
import io.kodama.platform.http.SiteRouter;
import io.kodama.platform.http.WebUi;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.operations.SystemSampler;
import io.kodama.platform.outbound.EgressPolicy;
import io.kodama.platform.outbound.OutboundSettings;
import io.kodama.platform.ratelimit.memory.MemoryRateLimiter;
import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.runtime.ClusterClock;
import io.kodama.platform.runtime.DiskSpace;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.telemetry.MessageTracer;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.tls.AcmeCertificateManager;
import io.kodama.platform.tls.CertificateReloader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running server: the roles of one process on the adapters of its composition, behind one port.
 * {@link #start} and {@link #close} block. Several servers can run in one JVM.
 *
 * <p>The startup order is adapters, gateway, worker, API and finally the port, so that every
 * accepted connection can be served.
 *
 * <p>Shutdown runs in reverse. Readiness fails first, for load balancers to see. WebSocket clients
 * and then API clients are redirected. The port closes when in-flight requests have completed. The
 * ingest log closes when its accepted drafts are stored or handed off. Then the background jobs,
 * the worker, the gateway and the adapters stop.
 */
public final class Server implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Server.class);

  private final Config config;
  private final Lifecycle lifecycle = new Lifecycle();
  private final Readiness readiness = new Readiness();
  private final ClusterClock clock;
  private final Metrics metrics;
  private final JobRunner jobs;
  private final DiskMonitor disk;
  private final ServerPorts ports;
  private final HttpFrontend http;
  private final @Nullable CertificateReloader certificate;
  private volatile boolean isAborted;
  private @Nullable DemoSeeder demo;
  private @Nullable SetupCodeStore setupCodes;

  /** Whether the server runs normally or as a demo. */
  private enum Mode {
    USE,
    DEMO
  }

  private Server(
      Config config,
      Mode mode,
      InstantSource machineClock,
      Function<Path, DiskSpace> disks,
      Metrics metrics,
      @Nullable ActiveLock lock)
      throws StartupException {
    this.config = config;
    this.clock = new ClusterClock(machineClock);
    this.metrics = metrics;
    this.jobs = new JobRunner(metrics, clock);
    this.disk = new DiskMonitor(config.dataDir(), () -> disks.apply(config.dataDir()));
    lifecycle.onStop("metrics", metrics::close);
    try {
      HttpFrontend.requirePortAvailable(config.http());
      DataDirectoryCheck.runAtStartup(config);
      startAcme();
      ConfigFileValidator.requireValid(config, clock);
      certificate = startCertificateRenewal();
      StartupTasks startupTasks = new StartupTasks(config, clock, lifecycle);
      ports = openPorts(lock);
      lifecycle.onStop("the adapters", ports::close);
      if (config.composition() != Composition.EMBEDDED) {
        ports.stores().database().clock().synchronize(clock);
      }
      jobs.detectCrashes(
          ports.stores().database(),
          config.serverName(),
          config.composition() == Composition.CLUSTER);
      RuntimeSettings settings = new RuntimeSettings(config, ports.stores().database(), clock);
      settings.start(jobs);
      ports
          .stores()
          .sendingRules()
          .configure(
              config.get(BackendSettings.GROUP),
              new EgressPolicy(config.get(OutboundSettings.ALLOWED_NETWORKS)));
      lifecycle.onStop("the message check", ports.stores().sendingRules()::close);
      if (config.composition() == Composition.CLUSTER) {
        VersionMonitor.start(ports.stores().database(), ports.sampleBoard(), jobs, metrics);
      }
      if (hasRole(ServerRole.API) || hasRole(ServerRole.GATEWAY)) {
        prepareDemo(mode, ports.stores(), startupTasks.revocations());
        ports.stores().sendingRules().start(jobs);
      }
      if (config.composition() == Composition.CLUSTER) {
        jobs.useLeases(ports.stores().database());
        ports.stores().database().commitMonitor().pollSlowly();
        ports.stores().database().pool().keepIdleConnections();
      }
      MaintenanceMonitor maintenance = startMaintenance();
      AccessTokens tokens = startupTasks.tokens();
      startupTasks.revocations().start(ports.stores().tokens(), ports.stores().users(), jobs);
      ports.stores().database().startCleanup(jobs, clock);
      if (!config.roles().equals(Set.of(ServerRole.PUSH))) {
        ports
            .stores()
            .database()
            .usePresence(OnlineFilter.of(ports.presence(), OnlineFilter.TIMEOUT));
      }
      CoreServices core =
          new CoreServices(
              settings,
              ports.stores(),
              ports,
              tokens,
              startupTasks.revocations(),
              new TeamSettingsService(
                  ports.stores().settings(),
                  config.team(),
                  () -> settings.current().config(),
                  clock),
              ports.ids(),
              clock,
              metrics,
              readiness,
              jobs,
              lifecycle);
      SystemSampler samples = ProcessStatus.startSampling(core, ports, maintenance);
      Features features = new Features(core);
      RoleStarter roles = new RoleStarter(core, ports);
      Gateway gateway =
          hasRole(ServerRole.GATEWAY)
              ? roles.openGateway(features.get(CallsFeature.class).directory())
              : null;
      if (hasRole(ServerRole.WORKER)) {
        roles.startWorker();
      }
      for (Feature feature : features.all()) {
        feature.start();
      }
      if (hasRole(ServerRole.API)) {
        startDeletion(core.database(), features.all());
      }
      lifecycle.onStop("background jobs", jobs::close);
      lifecycle.onStop("the ingest log", ports::rejectDrafts);
      Api api = hasRole(ServerRole.API) ? roles.createApi(features, samples) : null;
      HttpFrontend.Handlers handlers =
          new HttpFrontend.Handlers(
              gateway == null ? null : gateway::handle,
              api == null ? null : createSite(core, features, startupTasks, api),
              new NetworkGate.Rules(
                  core.settings().supplier(NetworkSettings.GROUP),
                  api == null ? _ -> Set.of() : api.integrationRequests()));
      ServerHealth health = new ServerHealth(core, features, maintenance);
      health.start(ports);
      http = listen(startupTasks, handlers);
      if (gateway != null) {
        lifecycle.onStop(
            "connections",
            () -> {
              if (isAborted) {
                gateway.close();
              } else {
                gateway.drain();
              }
            });
        roles.startRebalancing(gateway);
      }
      lifecycle.onStop("readiness", readiness::drain);
      health.awaitReady();
      readiness.markStarted();
    } catch (StartupException | RuntimeException | Error e) {
      jobs.close();
      lifecycle.close();
      throw e;
    }
  }

  /**
   * Starts the configured roles and returns when the server is usable.
   *
   * @throws StartupException if startup fails, in which case nothing is left running
   */
  public static Server start(Config config) throws StartupException {
    return start(config, InstantSource.system());
  }

  static Server start(Config config, InstantSource clock) throws StartupException {
    return start(config, clock, DiskSpace::of);
  }

  /**
   * @param disks measures the disk of the data directory
   */
  static Server start(Config config, InstantSource clock, Function<Path, DiskSpace> disks)
      throws StartupException {
    return start(config, Mode.USE, clock, disks, null);
  }

  /** Starts a standalone server for the term of an acquired lock. */
  static Server start(Config config, ActiveLock lock) throws StartupException {
    return start(config, Mode.USE, InstantSource.system(), DiskSpace::of, lock);
  }

  private static Server start(
      Config config,
      Mode mode,
      InstantSource clock,
      Function<Path, DiskSpace> disks,
      @Nullable ActiveLock lock)
      throws StartupException {
    Metrics metrics = new Metrics(traces(config));
    return BackgroundJob.countedBy(
        metrics::registerJobFailures, () -> new Server(config, mode, clock, disks, metrics, lock));
  }

  /**
   * Starts a demo server, the only kind on which the demo accounts are enabled.
   *
   * @throws StartupException if startup fails, in which case nothing is left running
   */
  public static Server startForDemo(Config config) throws StartupException {
    return start(config, Mode.DEMO, InstantSource.system(), DiskSpace::of, null);
  }

  private static MessageTracer traces(Config config) {
    return config.tracing().endpoint().isEmpty()
        ? MessageTracer.disabled()
        : MessageTracer.sampling(
            config.tracing().oneIn(), config.tracing().endpoint(), config.serverName());
  }

  /** Returns the bound port, even if an ephemeral one was requested. */
  public int port() {
    return http.port();
  }

  /** Returns the URL for a browser on this machine. */
  public String url() {
    String host = config.http().host();
    boolean local = List.of("0.0.0.0", "::", "127.0.0.1", "::1").contains(host);
    String name = local ? "localhost" : host.contains(":") ? "[" + host + "]" : host;
    return (config.http().tls().isPresent() ? "https://" : "http://") + name + ":" + port();
  }

  /** Returns the host and port to which the server is bound, such as {@code 0.0.0.0:8080}. */
  public String listenAddress() {
    String host = config.http().host();
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port();
  }

  /**
   * Issues a code for creating the first administrator. Returns empty if the server is already set
   * up or this process has no API role.
   */
  public Optional<String> issueSetupCode() {
    return Optional.ofNullable(setupCodes).flatMap(SetupCodeStore::issue);
  }

  /** Returns the demo chat, or empty if this process has no API role. */
  public Optional<DemoSeeder> demo() {
    return Optional.ofNullable(demo);
  }

  public JobRunner jobs() {
    return jobs;
  }

  /** Reloads the TLS certificate. Open connections are not affected. */
  public void reload() {
    if (certificate == null) {
      LOG.info(
          "Nothing to reload: no TLS certificate is configured, and other files are read only at"
              + " startup");
    } else {
      certificate.reload();
    }
  }

  /** Stops all components in order. Idempotent; concurrent callers wait for completion. */
  @Override
  public void close() {
    lifecycle.close();
  }

  /**
   * Stops without waiting for clients or work in progress. Only committed messages were
   * acknowledged.
   */
  void abort() {
    isAborted = true;
    jobs.abort();
    ports.abort();
    http.skipGracePeriod();
    close();
  }

  private boolean hasRole(ServerRole role) {
    return config.roles().contains(role);
  }

  private ServerPorts openPorts(@Nullable ActiveLock lock) throws StartupException {
    return switch (config.composition()) {
      case EMBEDDED -> EmbeddedComposition.open(config, clock, metrics, readiness, jobs, disk);
      case STANDALONE ->
          EmbeddedComposition.openStandalone(
              config,
              Objects.requireNonNull(lock, "use StandaloneProcess"),
              clock,
              metrics,
              readiness);
      case CLUSTER -> ClusterComposition.open(config, clock, metrics, readiness);
    };
  }

  /** Runs before the port opens, so that disabled demo accounts cannot sign in. */
  private void prepareDemo(Mode mode, CoreStores stores, RevocationCache revocations) {
    DemoAccounts demo = new DemoAccounts(stores.users(), clock);
    switch (mode) {
      case DEMO -> demo.enable();
      case USE -> {
        List<String> names = demo.disable().stream().map(User::username).toList();
        if (!names.isEmpty()) {
          LOG.warn(
              "Deactivated the demo accounts because their password is public: {}. Their messages"
                  + " are kept. If no administrator is left, create one with the setup link below",
              String.join(", ", names));
        }
        revocations.setBlockedUsers(demo.disabledUserIds());
      }
    }
  }

  private void startDeletion(ChatDatabase database, List<Feature> features) {
    ItemGuard expiry = jobs.deferringGuard(DataExpiry.JOB, database);
    jobs.inBatches(DataExpiry.JOB, new DataExpiry(database, features, expiry)::runBatch);
    ItemGuard erasure = jobs.deferringGuard(ErasureFollowUp.JOB, database);
    jobs.inBatches(
        ErasureFollowUp.JOB, new ErasureFollowUp(database, features, erasure, clock)::runBatch);
  }

  private MaintenanceMonitor startMaintenance() {
    Optional<NightlyBackups> nightly =
        NightlyBackups.of(config, ports.stores().database(), metrics, clock);
    nightly.ifPresent(
        backups -> {
          lifecycle.onStop("the nightly backups", backups::close);
          backups.start(jobs);
        });
    return new MaintenanceMonitor(
        config, certificate, nightly, disk, clock.instant(), metrics, jobs);
  }

  private SiteRouter createSite(
      CoreServices core, Features features, StartupTasks startupTasks, Api api)
      throws StartupException {
    demo =
        new DemoSeeder(
            core,
            features.get(SignInFeature.class),
            features.get(IntegrationsFeature.class).bots(),
            features.get(AttachmentsFeature.class).files(),
            features.get(ScheduledMessagesFeature.class).scheduler());
    setupCodes = features.get(SignInFeature.class).setupCodes();
    WebUi ui = startupTasks.ui();
    new TeamNamePoller(core, ui::setServerName).start();
    Manual manual = Manual.besideServer(startupTasks.vertx(), config.http().basePath());
    return new SiteRouter(api.paths(), api.router(startupTasks.vertx()), ui, manual);
  }

  /** Starts ACME. Must run before the certificate is first read. */
  private void startAcme() throws StartupException {
    HttpConfig http = config.http();
    if (http.acme().isPresent() && http.tls().isPresent()) {
      AcmeCertificateManager certificates =
          new AcmeCertificateManager(
              http.acme().get(), http.tls().get(), http.port(), ClusterClock.machine(clock));
      lifecycle.onStop("the ACME client", certificates::close);
      certificates.start(jobs);
    }
  }

  private @Nullable CertificateReloader startCertificateRenewal() {
    if (config.http().tls().isEmpty()) {
      return null;
    }
    CertificateReloader renewal =
        new CertificateReloader(config.http().tls().get(), ClusterClock.machine(clock));
    renewal.start(jobs);
    return renewal;
  }

  private HttpFrontend listen(StartupTasks startupTasks, HttpFrontend.Handlers handlers)
      throws StartupException {
    HttpFrontend front =
        new HttpFrontend(
            startupTasks.vertx(),
            config.http(),
            certificate == null ? null : certificate.keyManager(),
            readiness,
            metrics,
            handlers,
            new MemoryRateLimiter(System::nanoTime),
            shutdownGracePeriod());
    lifecycle.onStop("the HTTP server", front::stop);
    front.start();
    return front;
  }

  private Duration shutdownGracePeriod() {
    boolean noHandover = config.composition() != Composition.CLUSTER || !hasRole(ServerRole.API);
    return noHandover ? Duration.ZERO : HttpFrontend.DRAIN_DELAY;
  }
}
