package io.kodama.app.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.TestFolders;
import io.kodama.app.Features;
import io.kodama.app.ProcessStatus;
import io.kodama.app.SettingsCatalog;
import io.kodama.core.api.CoreStores;
import io.kodama.core.audit.AuditDeclaration;
import io.kodama.core.auth.AccessTokens;
import io.kodama.core.auth.AccountName;
import io.kodama.core.auth.ApiKeyMonitor;
import io.kodama.core.auth.ApiKeyService;
import io.kodama.core.auth.ApiKeySettings;
import io.kodama.core.auth.RevocationCache;
import io.kodama.core.auth.SignInOrigin;
import io.kodama.core.auth.SigningKeys;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.balance.memory.SingleWorkerRegistry;
import io.kodama.core.call.CallBus;
import io.kodama.core.call.memory.MemoryCallBus;
import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.memory.MemoryDelivery;
import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.core.deliveryreceipts.memory.MemoryDeliveryReceipts;
import io.kodama.core.feature.Adapters;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.core.ingest.IngestConfig;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.memory.MemoryIngestLog;
import io.kodama.core.live.LiveEventBus;
import io.kodama.core.live.StreamBuffers;
import io.kodama.core.live.memory.MemoryLiveEventBus;
import io.kodama.core.live.memory.MemoryStreamBuffers;
import io.kodama.core.presence.OnlineFilter;
import io.kodama.core.presence.Presence;
import io.kodama.core.presence.memory.MemoryPresence;
import io.kodama.core.rest.Api;
import io.kodama.core.rest.ApiSettings;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.room.PostgresRoomStore;
import io.kodama.core.rules.BackendSettings;
import io.kodama.core.settings.RuntimeSettings;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.store.Right;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.PostgresMessageStore;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.core.user.ApiKeyStore;
import io.kodama.core.user.TokenStore;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.core.user.UserStore.User;
import io.kodama.core.worker.Worker;
import io.kodama.core.worker.WorkerConfig;
import io.kodama.feature.attachments.AttachmentServices;
import io.kodama.feature.attachments.AttachmentsFeature;
import io.kodama.feature.attachments.FileLinkSigner;
import io.kodama.feature.attachments.FileStore;
import io.kodama.feature.attachments.StorageUsageStore;
import io.kodama.feature.email.EmailFeature;
import io.kodama.feature.email.Mailer;
import io.kodama.feature.importexport.ImportExportFeature;
import io.kodama.feature.importexport.StubImportExportService;
import io.kodama.feature.integrations.IntegrationsFeature;
import io.kodama.feature.integrations.bots.BotClient;
import io.kodama.feature.integrations.bots.TestBotClients;
import io.kodama.feature.search.PostgresSearchStore;
import io.kodama.feature.search.SearchFeature;
import io.kodama.feature.search.SearchIndexManager;
import io.kodama.feature.search.SearchService;
import io.kodama.feature.search.SearchStore;
import io.kodama.feature.search.index.lucene.LuceneIndexDirectory;
import io.kodama.feature.signin.RegistrationGrant;
import io.kodama.feature.signin.RegistrationService;
import io.kodama.feature.signin.RegistrationService.RegistrationResult;
import io.kodama.feature.signin.SignInFeature;
import io.kodama.feature.signin.oidc.OpenIdProviderConfig;
import io.kodama.feature.signin.oidc.OpenIdProviderSettings;
import io.kodama.feature.signin.password.PasswordHasher;
import io.kodama.feature.signin.password.TestPasswords;
import io.kodama.feature.signin.session.CredentialRegistry;
import io.kodama.feature.signin.session.CredentialRegistry.IssueResult;
import io.kodama.feature.slack.api.TsCutover;
import io.kodama.feature.users.UsersFeature;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.blob.UploadPartStore;
import io.kodama.platform.blob.folder.FolderBlobStore;
import io.kodama.platform.config.AllowedOrigins;
import io.kodama.platform.config.IpNetwork;
import io.kodama.platform.config.PresenceConfig;
import io.kodama.platform.config.Rate;
import io.kodama.platform.config.TeamOverrides;
import io.kodama.platform.fileworker.FileWorker;
import io.kodama.platform.http.ClientAddress;
import io.kodama.platform.http.Readiness;
import io.kodama.platform.ids.IdGenerator;
import io.kodama.platform.ids.NodeNumber;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.TestJobs;
import io.kodama.platform.mail.MailTransport;
import io.kodama.platform.operations.MaintenanceStatus;
import io.kodama.platform.operations.ProcessSample;
import io.kodama.platform.operations.SystemSampler;
import io.kodama.platform.operations.memory.MemoryProcessSampleRegistry;
import io.kodama.platform.outbound.EgressPolicy;
import io.kodama.platform.ratelimit.RateLimiter;
import io.kodama.platform.ratelimit.memory.MemoryRateLimiter;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.telemetry.Metrics;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The API with its backend: a real PostgreSQL, the worker and the single-process adapters. One
 * instance is shared by the whole JVM. A test that needs other settings serves it again on another
 * port. Thread-safe.
 */
public final class ApiFixture {

  /** The API key from the configuration, which may be any string. */
  public static final String CONFIGURED_KEY = "made.up.by-an-operator";

  /** The password of all users that have one. It matches the examples in the API description. */
  public static final String PASSWORD = "correct horse battery";

  /** A timeout that only a hanging test reaches. */
  public static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** The addresses at which bots may be called. */
  public static final EgressPolicy LOOPBACK =
      new EgressPolicy(List.of(IpNetwork.parse("127.0.0.1")));

  private static final InstantSource CLOCK = InstantSource.system();
  private static final Rate UNLIMITED = Rate.perSecond(1_000_000, 1_000_000);

  private static final Map<String, String> SETTINGS =
      Map.of(
          "api-key",
          CONFIGURED_KEY,
          "http.public-url",
          "https://chat.example",
          "mail.host",
          "mail.example",
          "mail.from",
          "chat@chat.example",
          "push.log",
          "true",
          "push.fcm-key-file",
          "unused.json");

  private final PasswordHasher hasher = TestPasswords.fastHasher();
  private final List<RuntimeSettings> runtimeSettings = new CopyOnWriteArrayList<>();
  private final AtomicInteger names = new AtomicInteger();
  private final OpenApiValidator description = new OpenApiValidator();
  public final Metrics metrics = new Metrics();
  private final JobRunner jobs = new JobRunner(metrics, CLOCK);
  private final Vertx vertx = Vertx.vertx();
  private final ExecutorService virtualThreads = Executors.newVirtualThreadPerTaskExecutor();
  public final ChatDatabase database;
  private final IdGenerator ids = new IdGenerator(NodeNumber.fixed(1), CLOCK);
  private final TokenStore tokenStore = new TokenStore(database);
  private final MemoryDelivery delivery = new MemoryDelivery("test");
  public final MemoryIngestLog ingest =
      new MemoryIngestLog(new IngestConfig(4, 20_000, 1 << 24, 500, 1 << 18, TIMEOUT), metrics);
  private final RegistrationService registrations;
  private final CredentialRegistry credentials;
  private final EmailFeature email;
  private final ApiUser admin;
  private final BotClient botClient = TestBotClients.withTimeout(TIMEOUT, LOOPBACK);
  private volatile @Nullable Instant twoFactorTime;

  public final UserStore users = new UserStore(database);
  public final PostgresRoomStore rooms = new PostgresRoomStore(database);
  public final PostgresMessageStore messages = new PostgresMessageStore(database, ids);
  public final RevocationCache revocations = new RevocationCache(Duration.ofHours(1), CLOCK);

  public final AccessTokens tokens = new AccessTokens(SigningKeys.ephemeral(), revocations, CLOCK);
  public final ApiKeyService apiKeys =
      new ApiKeyService(
          new ApiKeyStore(database),
          Optional.empty(),
          () -> runtimeSettings().get(ApiKeySettings.MAX_LIFETIME),
          CLOCK);
  public final ApiKeyMonitor apiKeyWatch = new ApiKeyMonitor(new ApiKeyStore(database));
  public final MemoryStreamBuffers streams = new MemoryStreamBuffers();
  public final MemoryCallBus calls = new MemoryCallBus();
  public final MemoryLiveEventBus live =
      new MemoryLiveEventBus(1_000, 256 * 1024, System::nanoTime);
  public final MemoryPresence presence =
      new MemoryPresence(new PresenceConfig(Duration.ofHours(1), Duration.ZERO), 20, CLOCK);
  public final RecordingDeliveryReceiver deliveries = new RecordingDeliveryReceiver(delivery);
  private final Path fileFolder = TestFolders.untilExit("kodama-files");
  public final FolderBlobStore blobStore = createBlobStore(fileFolder);
  private final UploadPartStore parts = parts(blobStore);
  private final FileWorker previews = new FileWorker(List.of("heif-dec", "heif-convert"));
  private final SystemSampler samples =
      new SystemSampler(
          new ProcessSample.Identity("test", "here", List.of("api"), "test", CLOCK.instant()),
          List::of,
          () -> MaintenanceStatus.NONE,
          metrics,
          new MemoryProcessSampleRegistry(),
          CLOCK);
  public final ValidatingApiClient client;

  private static final class Shared {
    static final ApiFixture FIXTURE = new ApiFixture();
  }

  /**
   * Returns the fixture of this JVM, with open registration and otherwise the default server
   * settings. Call it from a field initializer, so that no test sees the settings of an earlier
   * one.
   */
  public static ApiFixture shared() {
    TestPostgres.resetSettings(Shared.FIXTURE.database);
    Shared.FIXTURE.resetConfig();
    return Shared.FIXTURE;
  }

  public final SearchService searchService = createSearchService();

  public ApiFixture() {
    this(TestPostgres.migrated());
  }

  public ApiFixture(ChatDatabase database) {
    this.database = database;
    super();
    openRegistration();
    Options defaults = new Options();
    Features features = features(core(defaults), defaults);
    registrations = features.get(SignInFeature.class).registrations();
    credentials = features.get(SignInFeature.class).credentials();
    email = features.get(EmailFeature.class);
    tokens.addVerifier(features.get(IntegrationsFeature.class).bots());
    delivery.open(deliveries);
    Worker worker =
        new Worker(
            ingest,
            messages,
            delivery,
            new SingleWorkerRegistry(),
            new WorkerConfig(500, 32, Duration.ofSeconds(1)),
            InstantSource.system(),
            metrics);
    database.usePresence(OnlineFilter.of(presence, TIMEOUT));
    new TsCutover(database).getOrChoose(Duration.ZERO);
    worker.start();
    samples.start(jobs);
    revocations.start(tokenStore, users, jobs);
    Runtime.getRuntime().addShutdownHook(new Thread(worker::close));
    Runtime.getRuntime().addShutdownHook(new Thread(previews::close));
    client = serveWith(_ -> {});
    admin = register(new AccountName("root", "Root"), "only root has this");
  }

  /** Bypasses the store, which would write an audit entry. */
  private void openRegistration() {
    database.transact(
        "open registration",
        connection -> {
          try (var statement = connection.createStatement()) {
            return statement.execute("UPDATE team_settings SET registration = 'open'");
          }
        });
  }

  private ApiUser register(AccountName name, String password) {
    RegistrationResult signUp =
        registrations.register(name, password, SignInOrigin.LOCAL, new RegistrationGrant.Open());
    if (!(signUp instanceof RegistrationResult.Created created)) {
      throw new AssertionError(signUp);
    }
    return new ApiUser(
        client,
        created.user().userId(),
        name.username(),
        registrations.signIn(created).accessToken());
  }

  public static ApiSettings settings(Rate login, Rate rooms, Rate messages, int maxRequests) {
    return new ApiSettings(
        maxRequests,
        new ClientAddress("127.0.0.1"::equals),
        new AllowedOrigins(List.of("https://shop.example")),
        Optional.empty(),
        "",
        TIMEOUT,
        Duration.ofHours(1),
        login,
        rooms,
        messages,
        4 * 1024,
        TIMEOUT,
        TIMEOUT);
  }

  /** The parts in which servers differ. Each field starts with the value of the shared server. */
  public final class Options {
    ApiSettings settings = settings(UNLIMITED, UNLIMITED, UNLIMITED, 256);

    /** The configuration file. Its values are locked. */
    public final Map<String, String> config = new HashMap<>(SETTINGS);

    IngestLog log = ingest;
    Duration maxQueueDelay = TIMEOUT;
    TeamOverrides fixed = TeamOverrides.NONE;
    List<OpenIdProviderConfig> providers = List.of();
    BlobStore blobStore = ApiFixture.this.blobStore;
    public BotClient botClient = ApiFixture.this.botClient;
    public Executor handlerThreads = virtualThreads;
    LongSupplier rateLimitNanos = System::nanoTime;
    public Duration linger = TIMEOUT;
  }

  /** Serves the same backend with changed options on a separate port. */
  public ValidatingApiClient serveWith(Consumer<Options> change) {
    Options options = new Options();
    change.accept(options);
    return serve(api(options));
  }

  /** Serves the same backend with other settings on a separate port. */
  public ValidatingApiClient serve(ApiSettings settings) {
    return serve(settings, ingest);
  }

  /** Serves the backend with other settings and another ingest log. */
  public ValidatingApiClient serve(ApiSettings settings, IngestLog log) {
    return serve(settings, _ -> log, TIMEOUT);
  }

  /** Serves the backend with a decorated ingest log and another maximum queue delay. */
  public ValidatingApiClient serve(
      ApiSettings settings, UnaryOperator<IngestLog> decorator, Duration maxQueueDelay) {
    // Rate limits do not refill while a test runs: their clock advances a microsecond per reading.
    AtomicLong nanos = new AtomicLong();
    return serveWith(
        options -> {
          options.settings = settings;
          options.log = decorator.apply(ingest);
          options.maxQueueDelay = maxQueueDelay;
          options.rateLimitNanos = () -> nanos.addAndGet(1_000);
        });
  }

  /**
   * Serves the backend with settings that are fixed by configuration, and with identity providers.
   */
  public ValidatingApiClient serve(TeamOverrides fixed, OpenIdProviderConfig... providers) {
    return serveWith(
        options -> {
          options.fixed = fixed;
          options.providers = List.of(providers);
        });
  }

  /** Stores a runtime setting on all servers, without guards, until the next {@link #shared}. */
  public void configure(String key, String value) {
    runtimeSettings().updateAsOperator(Map.of(key, value));
  }

  public RuntimeSettings runtimeSettings() {
    return runtimeSettings.getFirst();
  }

  /** Removes all stored runtime settings. */
  public void resetConfig() {
    Map<String, @Nullable String> removals = new HashMap<>();
    runtimeSettings().current().stored().keySet().forEach(key -> removals.put(key, null));
    if (!removals.isEmpty()) {
      runtimeSettings().updateAsOperator(removals);
    }
  }

  /** Serves the backend with another blob store. */
  public ValidatingApiClient serve(BlobStore otherBlobStore) {
    return serveWith(options -> options.blobStore = otherBlobStore);
  }

  /** Stops the clock of two-factor authentication at the given time; null lets it run again. */
  public void setTwoFactorTime(@Nullable Instant time) {
    twoFactorTime = time;
  }

  private ValidatingApiClient serve(Api api) {
    try {
      int port =
          vertx
              .createHttpServer(
                  new HttpServerOptions()
                      .setHost("127.0.0.1")
                      .setPort(0)
                      .setHttp2ClearTextEnabled(false)
                      .setMaxHeaderSize(16 * 1024))
              .requestHandler(api.router(vertx))
              .listen()
              .toCompletionStage()
              .toCompletableFuture()
              .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
              .actualPort();
      return new ValidatingApiClient(URI.create("http://127.0.0.1:" + port), description);
    } catch (Exception e) {
      throw new AssertionError("the API cannot be served", e);
    }
  }

  private Api api(Options options) {
    CoreServices core = core(options);
    ApiSettings base = options.settings;
    ApiSettings settings =
        new ApiSettings(
            base.maxRequests(),
            base.addresses(),
            base.origins(),
            base.publicUrl(),
            base.basePath(),
            base.receiptTimeout(),
            base.accessTtl(),
            base.login(),
            base.rooms(),
            base.messages(),
            base.eventBytes(),
            options.maxQueueDelay,
            options.linger);
    try {
      return ApiContext.createApi(
          core,
          features(core, options).all(),
          settings,
          new ProcessStatus("test", metrics, samples),
          options.handlerThreads);
    } catch (StartupException e) {
      throw new AssertionError(e);
    }
  }

  private CoreServices core(Options options) {

    CoreStores stores = stores();
    RuntimeSettings settings =
        new RuntimeSettings(
            SettingsCatalog.sources().flags(options.config).load(), database, CLOCK);
    settings.onUpdate(() -> runtimeSettings.forEach(RuntimeSettings::refresh));
    runtimeSettings.add(settings);
    stores.sendingRules().configure(settings.get(BackendSettings.GROUP), LOOPBACK);
    return new CoreServices(
        settings,
        stores,
        new MemoryAdapters(
            options.log,
            delivery,
            presence,
            live,
            streams,
            calls,
            new MemoryDeliveryReceipts(System::nanoTime),
            new MemoryRateLimiter(options.rateLimitNanos)),
        tokens,
        revocations,
        new TeamSettingsService(
            stores.settings(), options.fixed, () -> settings.current().config(), CLOCK),
        ids,
        CLOCK,
        metrics,
        new Readiness(),
        jobs,
        new Lifecycle());
  }

  /**
   * The production features. No background job is started, and all servers share one search index
   * and blob store.
   */
  private Features features(CoreServices core, Options options) {
    AttachmentsFeature attachments =
        new AttachmentsFeature(core, () -> files(core, options.blobStore));
    return new Features(
        core,
        attachments,
        new SignInFeature(
            core,
            new UsersFeature(core),
            () ->
                options.providers.isEmpty()
                    ? core.settings().get(OpenIdProviderSettings.GROUP)
                    : options.providers,
            hasher,
            () -> Objects.requireNonNullElseGet(twoFactorTime, CLOCK::instant)),
        new SearchFeature(core, () -> Optional.of(searchService)),
        new IntegrationsFeature(core, () -> options.botClient),
        new ImportExportFeature(core, attachments, StubImportExportService::new));
  }

  private record MemoryAdapters(
      IngestLog ingest,
      Delivery delivery,
      Presence presence,
      LiveEventBus live,
      StreamBuffers streams,
      CallBus calls,
      DeliveryReceipts receipts,
      RateLimiter limiter)
      implements Adapters {}

  private SearchService createSearchService() {
    SearchStore store = new PostgresSearchStore(database);
    var indexes =
        new SearchIndexManager(
            new LuceneIndexDirectory(TestFolders.untilExit("kodama-search")),
            store,
            jobs.replayGuard(SearchIndexManager.INDEXING, database),
            metrics,
            CLOCK);
    indexes.start(jobs);
    return new SearchService(store, indexes);
  }

  private static FolderBlobStore createBlobStore(Path folder) {
    try {
      return new FolderBlobStore(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static UploadPartStore parts(FolderBlobStore blobStore) {
    try {
      return blobStore.parts();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private AttachmentServices files(CoreServices core, BlobStore blobs) {
    return new AttachmentServices(
        new FileStore(database),
        new StorageUsageStore(database),
        new FileLinkSigner(FileLinkSigner.newKey(), CLOCK),
        Optional.of(AttachmentServices.Storage.on(core, blobs, parts, previews)));
  }

  /** Returns the number of files that a user has uploaded. */
  public long countFilesOf(ApiUser person) {
    return new StorageUsageStore(database).userUsage(person.userId()).files();
  }

  public List<Feature> features() {
    Options defaults = new Options();
    return features(core(defaults), defaults).all();
  }

  /** Returns all endpoints of the API. */
  Map<String, AuditDeclaration> auditDeclarations() {
    return api(new Options()).auditDeclarations();
  }

  List<Endpoint> endpoints() {
    return api(new Options()).endpoints();
  }

  /** Returns a new API on the same backend, for a test that serves it itself. */
  public Api createApi() {
    return api(new Options());
  }

  /** Starts a mailer for the queued email. The caller must close it. */
  public JobRunner startMailer(MailTransport transport, InstantSource clock) {
    JobRunner runner = TestJobs.running(clock);
    runner.process(Mailer.JOB, database, email.mailer(transport, clock));
    return runner;
  }

  public OpenApiValidator description() {
    return description;
  }

  /** Returns the server's administrator. */
  public ApiUser admin() {
    return admin;
  }

  public ApiUser createUser() {
    return createUsers(1).getFirst();
  }

  /** Creates users without passwords, which is fast. */
  public List<ApiUser> createUsers(int count) {
    List<User> created =
        users.createAll(
            IntStream.range(0, count)
                .mapToObj(i -> newUsername())
                .map(name -> new NewUser(new UserId(ids.getAsLong()), name, name, null, now()))
                .toList());
    IssueResult issue =
        credentials.issue(
            created.stream().map(User::userId).toList(), Duration.ofMinutes(30), Actor.OPERATOR);
    if (!(issue instanceof IssueResult.Issued(List<CredentialRegistry.Token> issued))) {
      throw new AssertionError(issue);
    }
    return IntStream.range(0, count)
        .mapToObj(
            i ->
                new ApiUser(
                    client,
                    created.get(i).userId(),
                    created.get(i).username(),
                    issued.get(i).accessToken()))
        .toList();
  }

  /** Registers and signs in a user with {@link #PASSWORD}. */
  public ApiUser registerUser() {
    String name = newUsername();
    return register(new AccountName(name, name), PASSWORD);
  }

  /** Returns a token issuer with different signing keys. */
  public AccessTokens foreignTokens() {
    return new AccessTokens(SigningKeys.ephemeral(), revocations, CLOCK);
  }

  /** Returns an access token that has been revoked. */
  String revokedToken() {
    ApiUser person = registerUser();
    assertThat(person.delete("/auth/sign-ins").status()).isEqualTo(204);
    assertThat(person.get("/users/me").status()).isEqualTo(200);
    credentials.revokeAll(person.userId(), Credential.NONE, Actor.OPERATOR);
    revocations.refresh();
    assertThat(person.get("/users/me").status()).isEqualTo(401);
    return person.token();
  }

  /** Returns an API key that has been revoked. */
  String revokedApiKey() {
    String name = "revoked-" + newUsername();
    String key = createApiKey(name, Right.values());
    apiKeys.revoke(name);
    return key;
  }

  /** Returns an unused username. */
  public String newUsername() {
    return "user" + names.incrementAndGet();
  }

  /** Creates a group that the first user owns. */
  public RoomId createGroup(ApiUser owner, ApiUser... others) {
    return createRoom(RoomType.GROUP, "group", owner, others);
  }

  /** Creates a channel that the first user owns. */
  public RoomId createChannel(String name, ApiUser owner, ApiUser... others) {
    return createRoom(RoomType.CHANNEL, name, owner, others);
  }

  private RoomId createRoom(RoomType type, String name, ApiUser owner, ApiUser... others) {
    RoomId id = new RoomId(ids.getAsLong());
    List<UserId> members = Arrays.stream(others).map(ApiUser::userId).toList();
    rooms.create(new NewRoom(id, type, name, owner.userId(), members, CLOCK.instant()));
    return id;
  }

  public RoomId createDirectRoom(ApiUser one, ApiUser other) {
    RoomId id = new RoomId(ids.getAsLong());
    rooms.getOrCreateDirect(id, one.userId(), other.userId(), CLOCK.instant());
    return id;
  }

  /** Sends the messages {@code m1}, {@code m2} and so on, in order. */
  public static void sendMessages(ApiUser sender, RoomId room, int count) {
    for (int i = 1; i <= count; i++) {
      TestResponse reply = sender.post("/rooms/" + room + "/messages", newMessage("m" + i));
      if (reply.status() != 202) {
        throw new AssertionError(reply.toString());
      }
    }
  }

  /** Returns a message body with a new client ID. */
  public static Map<String, Object> newMessage(String content) {
    return Map.of("client_id", UUID.randomUUID().toString(), "content", content);
  }

  public static Instant now() {
    return CLOCK.instant();
  }

  /** Creates an API key with these permissions. */
  public String createApiKey(String name, Right... rights) {
    if (apiKeys.create(name, Set.of(rights), null)
        instanceof ApiKeyService.CreationResult.Created(String key, _)) {
      return key;
    }
    throw new AssertionError(name);
  }

  /** Creates a bot with these permissions. */
  public ApiUser createBot(String... rights) {
    String name = newUsername();
    TestResponse bot =
        admin.post(
            "/admin/bots",
            Map.of("username", name, "display_name", name, "rights", List.of(rights)));
    UserId id = UserId.parse(bot.text("user_id")).orElseThrow();
    return new ApiUser(client, id, name, bot.text("token"));
  }

  /** Returns the same user with a 30-day token that an administrator or an API key issued. */
  public ApiUser withTokenFrom(String issuer, ApiUser user) {
    Map<String, Object> body = Map.of("user_ids", List.of(user.id()), "expires_in", 30 * 86_400);
    TestResponse reply = client.call(issuer, "POST", "/admin/tokens", body);
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    String token = reply.fieldValues("tokens", "access_token").getFirst();
    return new ApiUser(client, user.userId(), user.username(), token);
  }

  /** Changes one field of an account as the administrator. */
  public void updateUser(ApiUser user, String field, Object value) {
    TestResponse reply = admin.patch("/admin/users/" + user.id(), Map.of(field, value));
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
  }

  public ApiUser createGuest() {
    ApiUser guest = createUser();
    updateUser(guest, "guest", true);
    return guest;
  }

  public CoreStores stores() {
    return CoreStores.on(database, ids);
  }
}
