package io.kodama.app;

import io.kodama.app.backup.NightlyBackups;
import io.kodama.app.demo.DemoAccounts;
import io.kodama.app.demo.DemoChat;
import io.kodama.core.api.CoreStores;
import io.kodama.core.auth.AccessTokens;
import io.kodama.core.auth.ApiKeyWatch;
import io.kodama.core.auth.Revocations;
import io.kodama.core.auth.TeamRules;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.core.gateway.Gateway;
import io.kodama.core.rest.Api;
import io.kodama.core.rest.ApiSettings;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.SignInFeature;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.HttpConfig;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.http.HttpFront;
import io.kodama.platform.http.Readiness;
import io.kodama.platform.http.Site;
import io.kodama.platform.http.WebUi;
import io.kodama.platform.operations.ProcessSample;
import io.kodama.platform.operations.Samples;
import io.kodama.platform.ratelimit.memory.MemoryRateLimiter;
import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartFailure;
import io.kodama.platform.runtime.Version;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.telemetry.Traces;
import io.kodama.platform.tls.AcmeCertificate;
import io.kodama.platform.tls.CertificateRenewal;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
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
 * ingest log closes when its accepted drafts are stored or handed off. Then the worker, the gateway
 * and the adapters stop.
 */
public final class Server implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Server.class);
  private static final InstantSource CLOCK = InstantSource.system();

  /** All dependencies have just responded, so this only needs to cover one round of checks. */
  private static final Duration FIRST_CHECKS = Duration.ofSeconds(10);

  private final Config config;
  private final Lifecycle lifecycle = new Lifecycle();
  private final Readiness readiness = new Readiness();
  private final Metrics metrics;
  private final HttpFront http;
  private final @Nullable CertificateRenewal certificate;
  private @Nullable DemoChat demo;

  /** Whether the server runs normally or as a demo. */
  private enum Purpose {
    USE,
    DEMO
  }

  private Server(Config config, Purpose purpose, Metrics metrics) throws StartFailure {
    this.config = config;
    this.metrics = metrics;
    lifecycle.onStop("metrics", metrics::close);
    try {
      HttpFront.requireFree(config.http());
      acme();
      NamedFiles.require(config, CLOCK);
      certificate = renewedCertificate();
      Preparations preparations = new Preparations(config, CLOCK, lifecycle);
      Ports ports = openPorts();
      lifecycle.onStop("the adapters", ports::close);
      if (has(ServerRole.API) || has(ServerRole.GATEWAY)) {
        prepareDemo(purpose, ports.stores(), preparations.revocations());
      }
      Samples samples = sample(ports);
      AccessTokens tokens = preparations.tokens();
      preparations.revocations().start(ports.stores().tokens(), ports.stores().users());
      lifecycle.onStop("revocations", preparations.revocations()::close);
      Roles roles = new Roles(config, ports, tokens, metrics);
      CoreServices core =
          new CoreServices(
              config,
              ports.stores(),
              ports,
              tokens,
              preparations.revocations(),
              new TeamRules(ports.stores().settings(), config.team(), CLOCK),
              ports.ids(),
              CLOCK,
              metrics,
              readiness,
              lifecycle);
      Features features = new Features(core);
      Gateway gateway = has(ServerRole.GATEWAY) ? roles.openGateway(lifecycle) : null;
      if (has(ServerRole.WORKER)) {
        roles.startWorker(lifecycle);
      }
      for (Feature feature : features.all()) {
        feature.start();
      }
      lifecycle.onStop("the ingest log", ports::refuseDrafts);
      Site site = has(ServerRole.API) ? site(core, features, preparations, samples) : null;
      http = listen(preparations, gateway == null ? null : gateway::handle, site);
      if (gateway != null) {
        lifecycle.onStop("connections", gateway::drain);
      }
      lifecycle.onStop("readiness", readiness::drain);
      awaitReady();
    } catch (StartFailure | RuntimeException | Error e) {
      lifecycle.close();
      throw e;
    }
  }

  /**
   * Starts the configured roles and returns when the server is usable.
   *
   * @throws StartFailure if startup fails, in which case nothing is left running
   */
  public static Server start(Config config) throws StartFailure {
    return start(config, Purpose.USE);
  }

  private static Server start(Config config, Purpose purpose) throws StartFailure {
    Metrics metrics = new Metrics(traces(config));
    return BackgroundJob.countedBy(
        metrics::jobFailures, () -> new Server(config, purpose, metrics));
  }

  /**
   * Starts a demo server, the only kind on which the demo accounts are enabled.
   *
   * @throws StartFailure if startup fails, in which case nothing is left running
   */
  public static Server startForDemo(Config config) throws StartFailure {
    return start(config, Purpose.DEMO);
  }

  private static Traces traces(Config config) {
    return config.tracing().endpoint().isEmpty()
        ? Traces.off()
        : Traces.oneIn(config.tracing().oneIn(), config.tracing().endpoint(), config.serverName());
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

  /** Returns the demo chat, or empty if this process has no API role. */
  public Optional<DemoChat> demo() {
    return Optional.ofNullable(demo);
  }

  /** Reloads the TLS certificate. Open connections are not affected. */
  public void reload() {
    if (certificate == null) {
      LOG.info("nothing to read again: no certificate is set, and other files are read at a start");
    } else {
      certificate.reload();
    }
  }

  /** Stops all components in order. Idempotent; concurrent callers wait for completion. */
  @Override
  public void close() {
    lifecycle.close();
  }

  private boolean has(ServerRole role) {
    return config.roles().contains(role);
  }

  private Ports openPorts() throws StartFailure {
    return switch (config.composition()) {
      case EMBEDDED -> EmbeddedComposition.open(config, metrics, readiness);
      case CLUSTER -> ClusterComposition.open(config, metrics, readiness);
    };
  }

  /** Runs before the port opens, so that disabled demo accounts cannot sign in. */
  private static void prepareDemo(Purpose purpose, CoreStores stores, Revocations revocations) {
    DemoAccounts demo = new DemoAccounts(stores.users(), CLOCK);
    switch (purpose) {
      case DEMO -> demo.switchOn();
      case USE -> {
        List<String> names = demo.switchOff().stream().map(User::username).toList();
        if (!names.isEmpty()) {
          LOG.warn(
              "the accounts of the demo, whose password everybody knows, are switched off: {}; what"
                  + " they wrote stays, and if no administrator is left, the next person who"
                  + " registers becomes it",
              String.join(", ", names));
        }
        revocations.shutOut(demo.off());
      }
    }
  }

  /** Starts sampling this process for monitoring. */
  private Samples sample(Ports ports) throws StartFailure {
    ProcessSample.Identity identity =
        new ProcessSample.Identity(
            config.serverName(),
            hostName(),
            config.roles().stream().map(role -> role.name().toLowerCase(Locale.ROOT)).toList(),
            Version.text(),
            CLOCK.instant());
    Optional<NightlyBackups> nightly = NightlyBackups.of(config, metrics);
    nightly.ifPresent(
        backups -> {
          lifecycle.onStop("the nightly backups", backups::close);
          backups.start();
        });
    Samples samples =
        new Samples(
            identity,
            readiness::failing,
            new UpkeepWatch(config, certificate, nightly, metrics, lifecycle),
            metrics,
            ports.board(),
            CLOCK);
    lifecycle.onStop("samples", samples::close);
    samples.start();
    return samples;
  }

  private static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return "unknown";
    }
  }

  private Site site(
      CoreServices core, Features features, Preparations preparations, Samples samples)
      throws StartFailure {
    ExecutorService threads =
        Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("request-", 0).factory());
    lifecycle.onStop("requests", threads::shutdownNow);
    ApiKeyWatch keys = new ApiKeyWatch(core.stores().tokens());
    lifecycle.onStop("the watch over API keys", keys::close);
    keys.start();
    Api api =
        ApiContext.createApi(
            core,
            features.all(),
            ApiSettings.of(config),
            new ProcessFacts(config.serverName(), metrics, samples),
            threads);
    CoreStores stores = core.stores();
    demo =
        new DemoChat(
            new DemoChat.Ports(
                stores.users(),
                stores.rooms(),
                stores.messages(),
                core.adapters().delivery(),
                core.adapters().ingest()),
            features.get(SignInFeature.class).accounts(),
            core.ids(),
            CLOCK);
    WebUi ui = preparations.ui();
    TeamName name = TeamName.tellTo(ui::rename, core.rules());
    lifecycle.onStop("the watch over the server's name", name::close);
    return new Site(api.router(preparations.vertx()), ui);
  }

  /** Starts ACME. Must run before the certificate is first read. */
  private void acme() throws StartFailure {
    HttpConfig http = config.http();
    if (http.acme().isPresent() && http.tls().isPresent()) {
      AcmeCertificate certificates =
          new AcmeCertificate(http.acme().get(), http.tls().get(), http.port(), CLOCK);
      lifecycle.onStop("the certificate's authority", certificates::close);
      certificates.start();
    }
  }

  private @Nullable CertificateRenewal renewedCertificate() {
    if (config.http().tls().isEmpty()) {
      return null;
    }
    CertificateRenewal renewal = new CertificateRenewal(config.http().tls().get(), CLOCK);
    lifecycle.onStop("the renewal of the certificate", renewal::close);
    renewal.start();
    return renewal;
  }

  private HttpFront listen(
      Preparations preparations,
      @Nullable Handler<HttpServerRequest> gateway,
      @Nullable Handler<HttpServerRequest> site)
      throws StartFailure {
    HttpFront front =
        new HttpFront(
            preparations.vertx(),
            config.http(),
            certificate == null ? null : certificate.keys(),
            readiness,
            metrics,
            new HttpFront.Handlers(gateway, site),
            new MemoryRateLimiter(System::nanoTime),
            farewell());
    lifecycle.onStop("the port", front::stop);
    front.start();
    return front;
  }

  private Duration farewell() {
    boolean alone = config.composition() == Composition.EMBEDDED || !has(ServerRole.API);
    return alone ? Duration.ZERO : HttpFront.FAREWELL;
  }

  private void awaitReady() {
    long deadline = System.nanoTime() + FIRST_CHECKS.toNanos();
    while (!silent().isEmpty() && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
    }
    List<String> silent = silent();
    if (!silent.isEmpty()) {
      LOG.warn("started, but these do not answer yet: {}", silent);
    }
  }

  /**
   * Returns the failing checks that may recover soon. A full disk has already been logged, and
   * waiting does not free space.
   */
  private List<String> silent() {
    return readiness.failing().stream().filter(name -> !name.equals(DiskWatch.CHECK)).toList();
  }
}
