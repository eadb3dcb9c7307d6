package io.kodama.app;

import io.kodama.core.api.ServerFacts;
import io.kodama.core.auth.AccessTokens;
import io.kodama.core.auth.ApiKeys;
import io.kodama.core.auth.Revocations;
import io.kodama.core.auth.TeamRules;
import io.kodama.core.feature.Stores;
import io.kodama.core.gateway.Gateway;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.intake.Intake;
import io.kodama.core.intake.StoredDelay;
import io.kodama.core.rest.Api;
import io.kodama.core.rest.ApiSettings;
import io.kodama.core.store.Actor;
import io.kodama.core.user.UserStore.NewAdmins;
import io.kodama.core.worker.Worker;
import io.kodama.feature.attachments.FilePlace;
import io.kodama.feature.attachments.FilePorts;
import io.kodama.feature.compliance.Expiry;
import io.kodama.feature.email.Mailer;
import io.kodama.feature.importexport.PageMoves;
import io.kodama.feature.integrations.bots.Bots;
import io.kodama.feature.integrations.bots.Programs;
import io.kodama.feature.integrations.incoming.Webhooks;
import io.kodama.feature.integrations.outgoing.Callouts;
import io.kodama.feature.invitations.Invitations;
import io.kodama.feature.mcp.Assistants;
import io.kodama.feature.notifications.Notifier;
import io.kodama.feature.notifications.PushOffer;
import io.kodama.feature.notifications.PushServices;
import io.kodama.feature.notifications.push.PushService;
import io.kodama.feature.search.SearchPlace;
import io.kodama.feature.signin.Accounts;
import io.kodama.feature.signin.Identities;
import io.kodama.feature.signin.oidc.OpenIdProviders;
import io.kodama.feature.signin.passkey.Passkeys;
import io.kodama.feature.signin.password.PasswordHasher;
import io.kodama.feature.signin.password.ResetCodes;
import io.kodama.feature.signin.session.CredentialRegistry;
import io.kodama.feature.signin.twofactor.SecondSteps;
import io.kodama.feature.users.People;
import io.kodama.platform.config.AuthConfig;
import io.kodama.platform.config.Config;
import io.kodama.platform.mail.smtp.SmtpCarrier;
import io.kodama.platform.operations.Samples;
import io.kodama.platform.outbound.HttpService;
import io.kodama.platform.outbound.Reach;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartFailure;
import io.kodama.platform.runtime.Version;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts the steps on top of the ports. One thread starts them, each at most once. */
final class Roles {

  private static final Logger LOG = LoggerFactory.getLogger(Roles.class);
  private static final InstantSource CLOCK = InstantSource.system();

  /** How long a gateway may take to begin to receive. */
  private static final Duration OPENING = Duration.ofSeconds(30);

  /** How long a sign-in waits while others are being checked, each of which takes a core. */
  private static final Duration PASSWORD_WAIT = Duration.ofSeconds(5);

  private final Config config;
  private final Ports ports;
  private final AccessTokens tokens;
  private final Revocations revocations;
  private final Metrics metrics;

  Roles(Config config, Ports ports, AccessTokens tokens, Revocations revocations, Metrics metrics) {
    this.config = config;
    this.ports = ports;
    this.tokens = tokens.with(bots());
    this.revocations = revocations;
    this.metrics = metrics;
  }

  private Bots bots() {
    // A process that is only a gateway makes no ids, and no bots.
    return new Bots(ports.stores().bots(), () -> ports.ids().getAsLong(), CLOCK);
  }

  /** A gateway that receives what is committed from now on; the caller drains and closes it. */
  Gateway openGateway(Lifecycle lifecycle) throws StartFailure {
    Gateway gateway =
        new Gateway(
            ports.forGateway(),
            tokens,
            config.gateway(),
            config.live(),
            config.http().origins(),
            config.serverName(),
            CLOCK,
            metrics);
    lifecycle.onStop("the gateway", gateway::close);
    try {
      gateway.open().toCompletableFuture().get(OPENING.toMillis(), TimeUnit.MILLISECONDS);
      return gateway;
    } catch (ExecutionException | TimeoutException e) {
      throw new StartFailure(
          "the gateway cannot receive messages (%s); see whether its dependencies answer, and start it again"
              .formatted(StartFailure.root(e)),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartFailure("interrupted while the gateway started", e);
    }
  }

  void startWorker(Lifecycle lifecycle) throws StartFailure {
    Worker worker =
        new Worker(
            ports.source(),
            ports.stores().messages(),
            ports.delivery(),
            ports.roster(),
            config.worker(),
            metrics);
    lifecycle.onStop("the worker", worker::close);
    worker.start();
    TeamRules rules = new TeamRules(ports.stores().settings(), config.team(), CLOCK);
    Expiry expiry =
        new Expiry(ports.stores().retention(), () -> rules.now().retentionDays(), CLOCK, metrics);
    lifecycle.onStop("retention", expiry::close);
    expiry.start();
  }

  void startNotifier(Lifecycle lifecycle) throws StartFailure {
    List<PushService> services = PushServices.open(config.push(), ports.stores().vapidKey(), CLOCK);
    Notifier notifier = new Notifier(ports.forNotifier(), services, config.push(), CLOCK, metrics);
    lifecycle.onStop("notifications", notifier::close);
    notifier.start();
    Stores stores = ports.stores();
    Callouts callouts =
        new Callouts(
            new Callouts.Ports(stores.listeners(), stores.messages(), stores.changes()),
            new HttpService(),
            new Reach(config.push().networks()),
            CLOCK);
    lifecycle.onStop("callouts", callouts::close);
    callouts.start();
  }

  /** Sends letters, where there is a mail server. */
  void startMailer(Lifecycle lifecycle) {
    if (config.mail().isEmpty()) {
      return;
    }
    Stores stores = ports.stores();
    Mailer mailer =
        new Mailer(
            new Mailer.Desk(
                stores.letters(),
                new ResetCodes(stores.resets(), CLOCK),
                new Invitations(stores.invites(), ports.ids(), CLOCK),
                new TeamRules(stores.settings(), config.team(), CLOCK)),
            new SmtpCarrier(config.mail().get()),
            config.http().publicUrl().orElseThrow(),
            CLOCK,
            metrics);
    lifecycle.onStop("the mailer", mailer::close);
    mailer.start();
  }

  /**
   * Signing up, in and on. Half of the cores check passwords at most: after an outage everybody who
   * was signed in comes back before those who sign in anew.
   */
  Accounts accounts() {
    int cores = Runtime.getRuntime().availableProcessors();
    return new Accounts(
        authStores(),
        tokens,
        new PasswordHasher(Math.max(1, cores / 2), PASSWORD_WAIT),
        config.auth(),
        ports.ids(),
        CLOCK);
  }

  private AuthStores authStores() {
    return new AuthStores(
        ports.stores().users(),
        ports.stores().tokens(),
        ports.stores().resets(),
        ports.stores().secondSteps(),
        ports.stores().credentials());
  }

  /** What the API reaches the rest of the system through. */
  ApiPorts apiPorts(Lifecycle lifecycle) throws StartFailure {
    IngestLog log = ports.ingest();
    StoredDelay delay =
        new StoredDelay(
            log.partitions(),
            config.gateway().maxQueueDelay(),
            ports.stores().messages(),
            System::nanoTime);
    TeamRules rules = new TeamRules(ports.stores().settings(), config.team(), CLOCK);
    Programs programs = new Programs(new Reach(config.push().networks()), CLOCK);
    lifecycle.onStop("calls of programs", programs::close);
    FilePorts files =
        FilePlace.open(config, ports.stores(), rules::now, metrics, ports.ids(), CLOCK, lifecycle);
    return ports.forApi(
        new Intake(log, delay, ports.stores().messages(), CLOCK, metrics.traces()),
        SearchPlace.open(config.searchDir(), ports.stores().search(), metrics, lifecycle),
        files,
        new PageMoves(
            config,
            ports.stores(),
            ports.ids(),
            files.kept().map(FilePorts.Kept::vault).orElse(null)),
        new PeoplePorts(
            rules,
            new Invitations(ports.stores().invites(), ports.ids(), CLOCK),
            new People(ports.stores().people(), revocations, CLOCK),
            new ResetCodes(ports.stores().resets(), CLOCK),
            new Webhooks(ports.stores().webhooks(), ports.ids(), CLOCK),
            bots(),
            programs,
            new Assistants(ports.stores().assistants(), revocations, ports.ids(), CLOCK),
            ports.stores().listeners(),
            ports.stores().audit(),
            config.mail().map(_ -> ports.stores().letters())));
  }

  Api api(ApiPorts apiPorts, Accounts accounts, Executor virtualThreads, Samples samples) {
    nameAdmins(config.auth());
    ApiKeys apiKeys = new ApiKeys(ports.stores().tokens(), config.auth().apiKey(), CLOCK);
    return new Api(
        apiPorts,
        new ApiAuth(
            accounts,
            new CredentialRegistry(
                authStores(), tokens, config.auth().accessTtl(), ports.ids(), CLOCK),
            tokens,
            apiKeys,
            new SecondSteps(authStores(), tokens, config.auth(), ports.ids(), CLOCK),
            new Identities(
                ports.stores().identities(),
                authStores(),
                tokens,
                config.auth(),
                ports.ids(),
                CLOCK),
            new OpenIdProviders(config.providers(), tokens.tickets(ports.stores().tokens()), CLOCK),
            new Passkeys(
                ports.stores().passkeys(),
                tokens.tickets(ports.stores().tokens()),
                ports.ids(),
                CLOCK)),
        settings(),
        new Facts(config.serverName(), metrics, samples),
        virtualThreads,
        ports.ids(),
        CLOCK);
  }

  private ApiSettings settings() {
    return new ApiSettings(
        config.http().maxRequests(),
        config.http()::trusts,
        config.http().origins(),
        config.http().publicUrl(),
        config.http().basePath(),
        config.ingest().receiptTimeout(),
        config.auth().accessTtl(),
        config.auth().login(),
        config.auth().rooms(),
        config.gateway().messages(),
        config.live().dataBytes(),
        new PushOffer(PushServices.kinds(config.push()), ports.stores().vapidKey().publicKey()));
  }

  /**
   * Whoever is named and has not registered yet stays what everybody is until the next start: a
   * name alone must not be worth anything to a stranger who takes it.
   */
  private void nameAdmins(AuthConfig auth) {
    if (auth.admins().isEmpty()) {
      return;
    }
    NewAdmins made =
        ports.stores().users().makeAdmins(auth.admins(), Actor.OPERATOR, CLOCK.instant());
    if (!made.named().isEmpty()) {
      LOG.info("new administrators {}, named by auth.admins", made.named());
    }
    if (!made.unknown().isEmpty()) {
      LOG.warn(
          "auth.admins names users that do not exist: {}; once they have registered, start again",
          made.unknown());
    }
  }

  /** What the API says of this process. */
  private record Facts(String processId, Metrics metrics, Samples samples) implements ServerFacts {

    @Override
    public String service() {
      return "kodama";
    }

    @Override
    public String version() {
      return Version.text();
    }

    @Override
    public long connections() {
      long elsewhere =
          samples.processes().stream()
              .filter(process -> !process.identity().processId().equals(processId))
              .mapToLong(process -> process.levels().connections())
              .sum();
      return metrics.levels().connections() + elsewhere;
    }

    @Override
    public void historyRead(Duration took) {
      metrics.historyPage(took);
    }
  }
}
