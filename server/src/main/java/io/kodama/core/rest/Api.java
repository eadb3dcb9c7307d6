package io.kodama.core.rest;

import static java.util.stream.Collectors.flatMapping;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import io.kodama.app.ApiAuth;
import io.kodama.app.ApiPorts;
import io.kodama.core.api.Announcements;
import io.kodama.core.api.Arrivals;
import io.kodama.core.api.ChangeRoutes;
import io.kodama.core.api.Changes;
import io.kodama.core.api.HistoryRoutes;
import io.kodama.core.api.LiveEventRoutes;
import io.kodama.core.api.MentionRoutes;
import io.kodama.core.api.MessageRoutes;
import io.kodama.core.api.ReactionRoutes;
import io.kodama.core.api.ReadRoutes;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomNews;
import io.kodama.core.api.RoomViews;
import io.kodama.core.api.Sending;
import io.kodama.core.api.ServerFacts;
import io.kodama.core.api.SyncRoutes;
import io.kodama.core.api.ThreadRoutes;
import io.kodama.core.auth.TeamRules;
import io.kodama.core.rest.Problem.Code;
import io.kodama.feature.admin.AdminRoomRoutes;
import io.kodama.feature.admin.AdminRoutes;
import io.kodama.feature.admin.AuditRoutes;
import io.kodama.feature.admin.CredentialRoutes;
import io.kodama.feature.admin.ExternalIds;
import io.kodama.feature.admin.OperationsRoutes;
import io.kodama.feature.admin.PeopleRoutes;
import io.kodama.feature.admin.ProvisioningRoutes;
import io.kodama.feature.admin.SettingsRoutes;
import io.kodama.feature.admin.StatsRoutes;
import io.kodama.feature.attachments.FigureRoutes;
import io.kodama.feature.attachments.FileDownloads;
import io.kodama.feature.attachments.FileRoutes;
import io.kodama.feature.attachments.UploadRoutes;
import io.kodama.feature.compliance.AccountArchive;
import io.kodama.feature.compliance.ArchiveRoutes;
import io.kodama.feature.compliance.HoldRoutes;
import io.kodama.feature.compliance.RetentionRoutes;
import io.kodama.feature.email.LetterRoutes;
import io.kodama.feature.emoji.EmojiRoutes;
import io.kodama.feature.importexport.MoveRoutes;
import io.kodama.feature.integrations.ProgramRoutes;
import io.kodama.feature.integrations.bots.BotRoutes;
import io.kodama.feature.integrations.incoming.WebhookRoutes;
import io.kodama.feature.integrations.outgoing.ListenerRoutes;
import io.kodama.feature.invitations.InviteRoutes;
import io.kodama.feature.mcp.AssistantRoutes;
import io.kodama.feature.mcp.AssistantTools;
import io.kodama.feature.notifications.DeviceRoutes;
import io.kodama.feature.notifications.NotificationRoutes;
import io.kodama.feature.rooms.ChannelRoutes;
import io.kodama.feature.rooms.EventRoutes;
import io.kodama.feature.rooms.MemberRoutes;
import io.kodama.feature.rooms.RoomCare;
import io.kodama.feature.rooms.RoomCareRoutes;
import io.kodama.feature.rooms.RoomChangeRoutes;
import io.kodama.feature.rooms.RoomRoutes;
import io.kodama.feature.saved.SavedRoutes;
import io.kodama.feature.search.SearchRoutes;
import io.kodama.feature.signin.AuthRoutes;
import io.kodama.feature.signin.GroupAccess;
import io.kodama.feature.signin.IdentityRoutes;
import io.kodama.feature.signin.PasskeyAccountRoutes;
import io.kodama.feature.signin.PasskeyRoutes;
import io.kodama.feature.signin.PasswordProof;
import io.kodama.feature.signin.PersonIdentityRoutes;
import io.kodama.feature.signin.PersonSignInRoutes;
import io.kodama.feature.signin.RegistrationRoutes;
import io.kodama.feature.signin.SecondStepRoutes;
import io.kodama.feature.signin.SignInLimits;
import io.kodama.feature.signin.SignInRoutes;
import io.kodama.feature.users.PictureRoutes;
import io.kodama.feature.users.RosterRoutes;
import io.kodama.feature.users.UserRoutes;
import io.kodama.platform.http.ClientAddress;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP API: every call, and its description at {@code /openapi.yaml}. Holds no connection and
 * no thread of its own; there is nothing to close.
 */
public final class Api {

  /** Where all calls are. */
  public static final String BASE = "/api/v1";

  private static final Logger LOG = LoggerFactory.getLogger(Api.class);
  private static final String DESCRIPTION = "openapi.yaml";
  private static final List<String> READING = List.of("GET", "HEAD");

  private final List<Endpoint> endpoints = new ArrayList<>();
  private final Front front;
  private final CrossOrigin crossOrigin;
  private final Buffer description = Buffer.buffer(description());

  /**
   * @param virtualThreads where handlers run; they block
   * @param ids new ids, unique in the system
   */
  public Api(
      ApiPorts ports,
      ApiAuth auth,
      ApiSettings settings,
      ServerFacts facts,
      Executor virtualThreads,
      LongSupplier ids,
      InstantSource clock) {
    this(ports, auth, settings, facts, virtualThreads, ids, clock, EncodedAnswer.LINGER);
  }

  /**
   * @param linger see {@link EncodedAnswer#LINGER}
   */
  public Api(
      ApiPorts ports,
      ApiAuth auth,
      ApiSettings settings,
      ServerFacts facts,
      Executor virtualThreads,
      LongSupplier ids,
      InstantSource clock,
      Duration linger) {
    Authentication authentication =
        new Authentication(auth.tokens(), auth.apiKeys(), ports.users());
    this.front =
        new Front(
            authentication,
            new ClientAddress(settings.trustedProxy()),
            virtualThreads,
            settings.maxRequests(),
            linger);
    this.crossOrigin = new CrossOrigin(settings.origins());
    Limits limits =
        new Limits(ports.limiter(), settings.login(), settings.rooms(), settings.messages());
    SignInLimits signInLimits = new SignInLimits(limits, settings.login(), auth.accounts());
    Announcements announcements = new Announcements(ports.delivery());
    RoomNews news =
        new RoomNews(ports.rooms()::find, announcements::changed, virtualThreads, Thread::sleep);
    RoomAccess access = new RoomAccess(ports.rooms());
    RoomViews views = new RoomViews(ports);
    TeamRules rules = ports.people().rules();
    Changes changes = new Changes(ports.changes(), announcements, limits, rules, clock);
    Arrivals arrivals = new Arrivals(ports.rooms(), announcements, news);
    Links links = new Links(settings.publicUrl(), settings.basePath());
    PasswordProof proof = new PasswordProof(auth, limits, links);
    endpoints.addAll(
        new PasskeyRoutes(auth, ports.users(), rules, proof, signInLimits, links).endpoints());
    endpoints.addAll(
        new PasskeyAccountRoutes(auth, ports.users(), rules, signInLimits, arrivals, links, clock)
            .endpoints());
    endpoints.addAll(
        new RegistrationRoutes(
                ports.users(), auth.accounts(), ports.people(), signInLimits, arrivals, clock)
            .endpoints());
    endpoints.addAll(
        new AuthRoutes(auth.accounts(), signInLimits, ports.people().audit(), clock).endpoints());
    InviteRoutes invites = new InviteRoutes(ports.people(), access, arrivals, links);
    endpoints.addAll(invites.endpoints());
    endpoints.addAll(
        new SecondStepRoutes(
                auth,
                ports.users(),
                rules,
                proof,
                limits,
                signInLimits,
                ports.people().audit(),
                clock)
            .endpoints());
    endpoints.addAll(
        new IdentityRoutes(
                auth,
                rules,
                proof,
                signInLimits,
                arrivals,
                new GroupAccess(ports.rooms(), ports.people().people(), arrivals, clock),
                links)
            .endpoints());
    endpoints.addAll(
        new LetterRoutes(ports.people(), invites, signInLimits, limits, clock).endpoints());
    endpoints.addAll(new SignInRoutes(auth, proof, limits).endpoints());
    endpoints.addAll(new UserRoutes(ports, views, limits, clock).endpoints());
    endpoints.addAll(new PictureRoutes(ports.profiles(), limits).endpoints());
    endpoints.addAll(
        new RoomRoutes(ports.rooms(), access, views, announcements, limits, ids, clock)
            .endpoints());
    RoomCare care = new RoomCare(ports.care(), ports.rooms(), announcements, news, clock);
    endpoints.addAll(new RoomChangeRoutes(ports.rooms(), access, views, care).endpoints());
    endpoints.addAll(new RoomCareRoutes(ports.care(), ports.users(), views, care).endpoints());
    endpoints.addAll(
        new ChannelRoutes(ports.rooms(), access, announcements, news, clock).endpoints());
    endpoints.addAll(
        new MemberRoutes(ports.rooms(), ports.profiles(), access, announcements, news, care, clock)
            .endpoints());
    endpoints.addAll(new EventRoutes(ports.rooms(), access).endpoints());
    Sending sending = new Sending(ports, limits, settings.receiptTimeout());
    endpoints.addAll(new MessageRoutes(sending, ports.profiles()).endpoints());
    WebhookRoutes webhooks =
        new WebhookRoutes(ports, access, announcements, news, sending, links, clock);
    endpoints.addAll(webhooks.endpoints());
    endpoints.addAll(new ProgramRoutes(ports, access, sending, changes, limits, clock).endpoints());
    endpoints.addAll(
        new BotRoutes(ports.people().bots(), ports.rooms(), arrivals, clock).endpoints());
    endpoints.addAll(new ReadRoutes(ports, access, announcements).endpoints());
    endpoints.addAll(new ChangeRoutes(ports.changes(), changes, access).endpoints());
    endpoints.addAll(new ReactionRoutes(ports, changes, access).endpoints());
    endpoints.addAll(new HistoryRoutes(ports, access, facts).endpoints());
    endpoints.addAll(new ThreadRoutes(ports, access, limits, announcements).endpoints());
    endpoints.addAll(
        new SavedRoutes(ports.saved(), ports.changes(), limits, announcements).endpoints());
    endpoints.addAll(new MentionRoutes(ports.mentions(), ports.changes()).endpoints());
    endpoints.addAll(new SearchRoutes(ports.finder(), ports.changes(), clock).endpoints());
    endpoints.addAll(new FileRoutes(ports.files(), access, rules).endpoints());
    endpoints.addAll(new UploadRoutes(ports.files(), access, rules, links).endpoints());
    endpoints.addAll(new FileDownloads(ports.files(), authentication).endpoints());
    endpoints.addAll(new FigureRoutes(ports.files().figures(), rules).endpoints());
    endpoints.addAll(new EmojiRoutes(ports.emoji(), rules, limits, clock).endpoints());
    endpoints.addAll(new SyncRoutes(ports.cursors()).endpoints());
    endpoints.addAll(new DeviceRoutes(ports.devices(), settings.push(), clock).endpoints());
    endpoints.addAll(new NotificationRoutes(ports.devices(), announcements).endpoints());
    endpoints.addAll(new StatsRoutes(ports.rooms(), ports.presence(), facts, clock).endpoints());
    endpoints.addAll(
        new ListenerRoutes(ports.people().listeners(), access, ids, clock).endpoints());
    endpoints.addAll(
        new MoveRoutes(
                ports.moves(),
                access,
                ports.files().links(),
                authentication,
                ports.people().audit(),
                clock)
            .endpoints());
    ExternalIds externalIds = new ExternalIds(ports.externalIds());
    endpoints.addAll(new ProvisioningRoutes(ports.users(), externalIds, ids, clock).endpoints());
    endpoints.addAll(
        new AdminRoutes(ports.users(), auth.credentials(), settings.accessTtl(), clock)
            .endpoints());
    endpoints.addAll(
        new AdminRoomRoutes(
                ports.users(), ports.rooms(), care, externalIds, announcements, ids, clock)
            .endpoints());
    endpoints.addAll(
        new LiveEventRoutes(ports.messages(), ports.live(), settings.eventBytes(), clock)
            .endpoints());
    endpoints.addAll(new SettingsRoutes(ports.people()).endpoints());
    endpoints.addAll(
        new RetentionRoutes(ports.retention(), ports.rooms(), rules, clock).endpoints());
    endpoints.addAll(
        new PeopleRoutes(ports.people(), ports.presence(), arrivals, links, clock).endpoints());
    endpoints.addAll(new RosterRoutes(ports.people().people()).endpoints());
    endpoints.addAll(new PersonSignInRoutes(auth, ports.people().audit(), clock).endpoints());
    endpoints.addAll(
        new CredentialRoutes(auth.credentials(), webhooks, ports.people().listeners(), clock)
            .endpoints());
    endpoints.addAll(new PersonIdentityRoutes(auth, ports.users()).endpoints());
    endpoints.addAll(new AuditRoutes(ports.people().audit()).endpoints());
    endpoints.addAll(new HoldRoutes(ports, clock).endpoints());
    endpoints.addAll(
        new ArchiveRoutes(new AccountArchive(ports, auth), ports.people().audit(), clock)
            .endpoints());
    endpoints.addAll(new OperationsRoutes(facts.samples(), clock).endpoints());
    endpoints.addAll(
        new AssistantRoutes(ports.people().assistants(), new AssistantTools(endpoints), links)
            .endpoints());
  }

  /**
   * Handles every request that it is given, also those for which there is nothing. One router may
   * serve several servers and event loops.
   */
  public Router router(Vertx vertx) {
    Router router = Router.router(vertx);
    router.route().handler(crossOrigin::handle);
    router.route(BASE + "/mcp").handler(crossOrigin::requireAllowed);
    router.route(BASE + UploadRoutes.BEGUN).handler(UploadRoutes::introduce);
    router.route(BASE + UploadRoutes.ONE).handler(UploadRoutes::introduce);
    for (Endpoint endpoint : endpoints) {
      Route route = router.route(BASE + endpoint.path());
      methods(endpoint).forEach(method -> route.method(HttpMethod.valueOf(method)));
      route.handler(routing -> front.serve(routing, endpoint));
    }
    endpoints.stream()
        .collect(
            groupingBy(
                Endpoint::path,
                LinkedHashMap::new,
                flatMapping(endpoint -> methods(endpoint).stream().distinct(), joining(", "))))
        .forEach(
            (path, methods) ->
                router.route(BASE + path).handler(routing -> answerOtherMethod(routing, methods)));
    router
        .route("/" + DESCRIPTION)
        .method(HttpMethod.GET)
        .method(HttpMethod.HEAD)
        .handler(
            routing ->
                routing.response().putHeader("Content-Type", "application/yaml").end(description));
    router
        .route("/" + DESCRIPTION)
        .handler(routing -> answerOtherMethod(routing, String.join(", ", READING)));
    router.errorHandler(400, routing -> fail(routing, Problem.invalid("the request is malformed")));
    router.errorHandler(404, routing -> fail(routing, Problem.notFound("call")));
    router.errorHandler(500, Api::failInternally);
    return router;
  }

  /** Every call, for those who describe them. */
  public List<Endpoint> endpoints() {
    return List.copyOf(endpoints);
  }

  private static void fail(RoutingContext routing, Problem problem) {
    EncodedAnswer.write(routing.request(), problem.answer());
  }

  /** What is read with GET can be asked about with HEAD (RFC 9110, 9.3.2). */
  private static List<String> methods(Endpoint endpoint) {
    return endpoint.method().equals("GET") ? READING : List.of(endpoint.method());
  }

  /** For a method that a path does not take, and for OPTIONS, which asks which ones it does. */
  private static void answerOtherMethod(RoutingContext routing, String methods) {
    Answer answer =
        HttpMethod.OPTIONS.equals(routing.request().method())
            ? Answer.done()
            : Problem.of(Code.METHOD_NOT_ALLOWED, "this path takes " + methods).answer();
    EncodedAnswer.write(routing.request(), answer.with("Allow", methods));
  }

  private static void failInternally(RoutingContext routing) {
    LOG.atError().setCause(routing.failure()).log("a request failed on the event loop");
    fail(routing, Problem.of(Code.INTERNAL, "the server's log says more"));
  }

  private static byte[] description() {
    try (InputStream file = Api.class.getResourceAsStream("/" + DESCRIPTION)) {
      if (file == null) {
        throw new IllegalStateException(DESCRIPTION + " is missing from the jar");
      }
      return file.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
