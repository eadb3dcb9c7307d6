package io.kodama.feature.slack;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.core.rest.IntegrationRequests;
import io.kodama.feature.attachments.AttachmentsFeature;
import io.kodama.feature.attachments.StagedUploads;
import io.kodama.feature.emoji.EmojiFeature;
import io.kodama.feature.groups.GroupsFeature;
import io.kodama.feature.integrations.IntegrationsFeature;
import io.kodama.feature.linkpreviews.LinkPreviewsFeature;
import io.kodama.feature.notifications.NotificationsFeature;
import io.kodama.feature.rooms.RoomsFeature;
import io.kodama.feature.scheduled.ScheduledMessagesFeature;
import io.kodama.feature.slack.api.ChannelNameStore;
import io.kodama.feature.slack.api.SlackChannels;
import io.kodama.feature.slack.api.SlackMethods;
import io.kodama.feature.slack.api.SlackTimestamps;
import io.kodama.feature.slack.api.TsCutover;
import io.kodama.feature.slack.chat.ChatContext;
import io.kodama.feature.slack.chat.ChatMethods;
import io.kodama.feature.slack.chat.FileMethods;
import io.kodama.feature.slack.chat.FileTransferRoutes;
import io.kodama.feature.slack.chat.HistoryMethods;
import io.kodama.feature.slack.chat.PinMethods;
import io.kodama.feature.slack.chat.ReactionMethods;
import io.kodama.feature.slack.chat.ScheduleMethods;
import io.kodama.feature.slack.directory.DirectoryMethods;
import io.kodama.feature.slack.events.SlackEvents;
import io.kodama.feature.slack.interactions.SlackInteractions;
import io.kodama.feature.slack.messages.SlackFileJson;
import io.kodama.feature.slack.streams.AgentMethods;
import io.kodama.feature.slack.streams.AgentThreadRoutes;
import io.kodama.feature.slack.streams.AgentThreadStore;
import io.kodama.feature.slack.streams.StreamMethods;
import io.kodama.feature.slack.views.SlackViews;
import io.kodama.feature.streams.StreamsFeature;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.db.Sql;
import io.kodama.platform.http.IntegrationType;
import io.kodama.platform.runtime.StartupException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Runs bots that are written with Slack's SDKs. */
@DependsOn({
  AttachmentsFeature.class,
  EmojiFeature.class,
  GroupsFeature.class,
  LinkPreviewsFeature.class,
  NotificationsFeature.class,
  RoomsFeature.class,
  ScheduledMessagesFeature.class,
  StreamsFeature.class,
  IntegrationsFeature.class
})
public record SlackFeature(
    CoreServices core,
    RoomsFeature rooms,
    StreamsFeature streams,
    AttachmentsFeature attachments,
    IntegrationsFeature integrations,
    SlackEvents events)
    implements Feature {

  public SlackFeature(
      CoreServices core,
      RoomsFeature rooms,
      StreamsFeature streams,
      AttachmentsFeature attachments,
      IntegrationsFeature integrations) {
    this(core, rooms, streams, attachments, integrations, new SlackEvents(core));
  }

  @Override
  public void start() {
    rooms.onBotConversationOpened(events::directRoomOpened);
    if (core.hasRole(ServerRole.API)) {
      boolean clustered = core.config().composition() == Composition.CLUSTER;
      new TsCutover(core.database())
          .getOrChoose(clustered ? TsCutover.CLUSTER_DELAY : Duration.ZERO);
    }
    events.start();
  }

  @Override
  public void registerRoutes(ApiContext api) throws StartupException {
    SlackChannels channels =
        new SlackChannels(
            core.stores().rooms(),
            api.access(),
            rooms.creator(api),
            new ChannelNameStore(core.database()));
    api.api()
        .addIntegration(IntegrationRequests.Rule.matching("\\S+ /slack/.*", IntegrationType.BOTS));
    SlackTimestamps timestamps = new SlackTimestamps(core.stores());
    List<SlackMethods> methods = new ArrayList<>();
    methods.add(new DirectoryMethods(core, api, rooms, channels, core.adapters().presence()));
    ChatContext chat = new ChatContext(core, api, channels);
    StagedUploads uploads = new StagedUploads(attachments.files(), core.teamSettings(), core.ids());
    methods.add(new ChatMethods(chat));
    methods.add(new ScheduleMethods(chat, new ScheduledMessagesFeature(core).scheduler()));
    var threads = new AgentThreadStore(core.database(), core.clock());
    var agents = new AgentMethods(core, api, streams.service(api), channels, threads);
    methods.add(agents);
    methods.add(new StreamMethods(core, api, agents.streams(), channels, timestamps, agents));
    api.add(new AgentThreadRoutes(threads, api.access(), integrations.bots()));
    methods.add(events.mountSocketMode(api, integrations.bots()));
    methods.add(new HistoryMethods(chat));
    var interactions = new SlackInteractions(core, api, integrations, events, channels);
    methods.add(interactions.register(api));
    methods.add(SlackViews.register(core, api, interactions, events));
    methods.add(new ReactionMethods(chat));
    methods.add(new PinMethods(chat));
    methods.add(new FileMethods(chat, uploads));
    api.api()
        .mount(
            SlackFileJson.BASE,
            UnaryOperator.identity(),
            new FileTransferRoutes(uploads, api.authentication()));
    var unsupported = new UnsupportedMethodStore(core.database(), core.clock());
    api.add(new UnsupportedMethodRoutes(unsupported));
    core.metrics().register(MethodRegistry.CALLS);
    var registry = new MethodRegistry(methods, unsupported, core.metrics());
    api.api()
        .mount(
            WebApiRoutes.BASE,
            WebApiRoutes::convertError,
            new WebApiRoutes(
                registry,
                integrations.bots(),
                api.settings().maxRequests(),
                call -> events.recordBaseUrl(call.userId(), api.urls().baseUrl(call.http()))));
  }

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(
        UnsupportedMethodStore.ERASE_USER, AgentThreadStore.ERASE_USER, SlackViews.ERASE_USER);
  }

  @Override
  public List<Sql> expiryStatements() {
    return List.of(SlackViews.DELETE_EXPIRED);
  }
}
