package io.kodama.feature.slack;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.feature.integrations.IntegrationsFeature;
import io.kodama.feature.rooms.RoomsFeature;
import io.kodama.feature.slack.api.ChannelNameStore;
import io.kodama.feature.slack.api.SlackChannels;
import io.kodama.feature.slack.api.SlackMethods;
import io.kodama.feature.slack.api.SlackTimestamps;
import java.util.ArrayList;
import java.util.List;

/** Runs bots that are written with Slack's SDKs. */
@DependsOn({RoomsFeature.class, IntegrationsFeature.class})
public record SlackFeature(CoreServices core, RoomsFeature rooms, IntegrationsFeature integrations)
    implements Feature {
  @Override
  public void registerRoutes(ApiContext api) {
    SlackChannels channels =
        new SlackChannels(
            core.stores().rooms(),
            api.access(),
            rooms.creator(api),
            new ChannelNameStore(core.database()));
    SlackTimestamps timestamps = new SlackTimestamps(core.stores().messages());
    List<SlackMethods> methods = new ArrayList<>();
    api.api()
        .mount(
            WebApiRoutes.BASE,
            WebApiRoutes::convertError,
            new WebApiRoutes(methods, integrations.bots(), api.settings().maxRequests()));
  }
}
