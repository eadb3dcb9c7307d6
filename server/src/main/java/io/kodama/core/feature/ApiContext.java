package io.kodama.core.feature;

import io.kodama.core.api.Announcements;
import io.kodama.core.api.Arrivals;
import io.kodama.core.api.ChangeRoutes;
import io.kodama.core.api.Changes;
import io.kodama.core.api.CoreStores;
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
import io.kodama.core.auth.ApiKeys;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.intake.Intake;
import io.kodama.core.intake.StoredDelay;
import io.kodama.core.rest.Api;
import io.kodama.core.rest.ApiSettings;
import io.kodama.core.rest.Authentication;
import io.kodama.core.rest.Limits;
import io.kodama.core.rest.Links;
import io.kodama.core.rest.Routes;
import io.kodama.core.room.CursorStore;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.postgres.MentionStore;
import io.kodama.platform.runtime.StartFailure;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * The core services that routes use, and the API to which a feature adds its routes.
 *
 * @param announcements publishes committed changes to the gateways
 * @param sending submits messages to the intake
 * @param changes applies edits, deletions, reactions and pins
 */
public record ApiContext(
    Api api,
    List<Feature> features,
    ApiSettings settings,
    ServerFacts facts,
    Authentication authentication,
    Limits limits,
    Links links,
    RoomAccess access,
    RoomViews views,
    Announcements announcements,
    RoomNews news,
    Arrivals arrivals,
    Sending sending,
    Changes changes) {

  /**
   * Creates an API with the routes of the messaging core, followed by those of the features.
   *
   * @param virtualThreads runs the handlers, which block
   */
  public static Api createApi(
      CoreServices core,
      List<Feature> features,
      ApiSettings settings,
      ServerFacts facts,
      Executor virtualThreads)
      throws StartFailure {
    ApiContext context = create(core, features, settings, facts, virtualThreads);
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
      ServerFacts facts,
      Executor virtualThreads)
      throws StartFailure {
    CoreStores stores = core.stores();
    RoomStore rooms = stores.rooms();
    ApiKeys apiKeys = new ApiKeys(stores.tokens(), core.config().auth().apiKey(), core.clock());
    Authentication authentication = new Authentication(core.tokens(), apiKeys, stores.users());
    Limits limits =
        new Limits(
            core.adapters().limiter(), settings.login(), settings.rooms(), settings.messages());
    Announcements announcements = new Announcements(core.adapters().delivery());
    RoomNews news =
        new RoomNews(rooms::find, announcements::changed, virtualThreads, Thread::sleep);
    return new ApiContext(
        new Api(settings, authentication, virtualThreads),
        features,
        settings,
        facts,
        authentication,
        limits,
        new Links(settings.publicUrl(), settings.basePath()),
        new RoomAccess(rooms),
        new RoomViews(stores),
        announcements,
        news,
        new Arrivals(rooms, announcements, news),
        new Sending(rooms, intake(core, settings), limits, settings.receiptTimeout()),
        new Changes(stores.changes(), announcements, limits, core.rules(), core.clock()));
  }

  private static Intake intake(CoreServices core, ApiSettings settings) throws StartFailure {
    IngestLog log = core.adapters().ingest();
    MessageStore messages = core.stores().messages();
    StoredDelay delay =
        new StoredDelay(log.partitions(), settings.maxQueueDelay(), messages, System::nanoTime);
    return new Intake(log, delay, messages, core.clock(), core.metrics().traces());
  }

  private void addMessagingRoutes(CoreServices core) throws StartFailure {
    CoreStores stores = core.stores();
    add(new MessageRoutes(sending, stores.profiles()));
    add(new ReadRoutes(stores, access, announcements));
    add(new ChangeRoutes(stores.changes(), changes, access));
    add(new ReactionRoutes(stores, changes, access));
    add(new HistoryRoutes(stores, access, facts));
    add(new ThreadRoutes(stores, access, limits, announcements));
    add(new MentionRoutes(new MentionStore(stores.database()), stores.changes()));
    add(new SyncRoutes(new CursorStore(stores.database())));
    add(
        new LiveEventRoutes(
            stores.messages(), core.adapters().live(), settings.eventBytes(), core.clock()));
  }

  public void add(Routes routes) {
    api.add(routes);
  }
}
