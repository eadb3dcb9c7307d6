package io.kodama.core.feature;

import io.kodama.core.api.CoreStores;
import io.kodama.core.api.HistoryRoutes;
import io.kodama.core.api.LiveEventRoutes;
import io.kodama.core.api.MembershipNotifier;
import io.kodama.core.api.MembershipPublisher;
import io.kodama.core.api.MessageChangeRoutes;
import io.kodama.core.api.MessageChangeService;
import io.kodama.core.api.MessageRoutes;
import io.kodama.core.api.MessageSubmitter;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.api.RoomViews;
import io.kodama.core.api.ServerStatus;
import io.kodama.core.api.SyncRoutes;
import io.kodama.core.auth.ApiKeyService;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.intake.Intake;
import io.kodama.core.intake.PollingAdmissionControl;
import io.kodama.core.rest.Api;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiSettings;
import io.kodama.core.rest.PublicUrls;
import io.kodama.core.rest.RequestAuthenticator;
import io.kodama.core.rest.Routes;
import io.kodama.core.room.DeviceCursorStore;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomStore;
import io.kodama.core.user.ExternalIdStore;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.StartupException;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * The core services that routes use, and the API to which a feature adds its routes.
 *
 * @param roomChanges publishes committed changes to the gateways
 * @param messageSubmitter submits messages to the intake
 * @param messageChanges applies edits, deletions, reactions and pins
 */
public record ApiContext(
    Api api,
    List<Feature> features,
    ApiSettings settings,
    ServerStatus status,
    RequestAuthenticator authentication,
    ApiRateLimits limits,
    PublicUrls urls,
    RoomAccess access,
    RoomViews views,
    RoomChangePublisher roomChanges,
    MembershipNotifier membershipNotifier,
    MembershipPublisher membershipPublisher,
    MessageSubmitter messageSubmitter,
    MessageChangeService messageChanges) {

  /**
   * Creates an API with the routes of the messaging core, followed by those of the features.
   *
   * @param executor runs the handlers, which block
   */
  public static Api createApi(
      CoreServices core,
      List<Feature> features,
      ApiSettings settings,
      ServerStatus status,
      Executor executor)
      throws StartupException {
    ApiContext context = create(core, features, settings, status, executor);
    context.addMessagingRoutes(core);
    for (Feature feature : features) {
      feature.registerRoutes(context);
    }
    return context.api;
  }

  private static ApiContext create(
      CoreServices core,
      List<Feature> features,
      ApiSettings settings,
      ServerStatus status,
      Executor executor)
      throws StartupException {
    CoreStores stores = core.stores();
    RoomStore rooms = stores.rooms();
    ApiKeyService apiKeys = core.activateApiKeys();
    RequestAuthenticator authentication =
        new RequestAuthenticator(
            core.accessTokens(), apiKeys, stores.users(), new ExternalIdStore(core.database()));
    ApiRateLimits limits =
        new ApiRateLimits(
            core.adapters().limiter(), settings.login(), settings.rooms(), settings.messages());
    RoomChangePublisher roomChanges =
        new RoomChangePublisher(core.adapters().delivery(), stores.sendingRules());
    MembershipNotifier membershipNotifier =
        new MembershipNotifier(rooms::find, roomChanges::publish, executor, Thread::sleep);
    return new ApiContext(
        new Api(
            settings,
            authentication,
            executor,
            core.adapters().ingest()::isDiskFull,
            core.database().versions()),
        features,
        settings,
        status,
        authentication,
        limits,
        new PublicUrls(settings.publicUrl(), settings.basePath()),
        new RoomAccess(rooms, stores.visibility(), stores.guard(), core.permissions()),
        new RoomViews(stores, core.clock()),
        roomChanges,
        membershipNotifier,
        new MembershipPublisher(rooms, roomChanges, membershipNotifier),
        new MessageSubmitter(
            stores.sendingRules(),
            intake(core, settings),
            stores.messages(),
            limits,
            settings.receiptTimeout()),
        new MessageChangeService(stores, roomChanges, limits, core.teamSettings(), core.clock()));
  }

  private static Intake intake(CoreServices core, ApiSettings settings) throws StartupException {
    IngestLog log = core.adapters().ingest();
    MessageStore messages = core.stores().messages();
    PollingAdmissionControl delay =
        new PollingAdmissionControl(
            log.partitions(), settings.maxQueueDelay(), messages, System::nanoTime);
    return new Intake(
        log, delay, messages, core.stores().sendingRules(), core.clock(), core.metrics().traces());
  }

  private void addMessagingRoutes(CoreServices core) throws StartupException {
    CoreStores stores = core.stores();
    add(new MessageRoutes(messageSubmitter, stores.profiles()));
    add(
        new MessageChangeRoutes(
            stores.changes(),
            stores.messages(),
            messageChanges,
            access,
            core.database().versions()));
    add(new HistoryRoutes(stores, access, api.parts(), status, core.metrics()));
    add(new SyncRoutes(new DeviceCursorStore(stores.database())));
    add(
        new LiveEventRoutes(
            stores.messages(), core.adapters().live(), settings.eventBytes(), core.clock()));
  }

  /** Returns whether a directory manages a user's username and email address. Blocks. */
  public boolean isManaged(UserId user) {
    return features.stream().anyMatch(feature -> feature.managesAccount(user));
  }

  public void add(Routes routes) {
    api.add(routes);
  }
}
