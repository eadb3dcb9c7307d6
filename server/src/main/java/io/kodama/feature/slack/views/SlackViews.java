package io.kodama.feature.slack.views;

import io.kodama.core.delivery.StateChange;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.feature.slack.api.SlackMethods;
import io.kodama.feature.slack.events.SlackEvents;
import io.kodama.feature.slack.interactions.SlackInteractions;
import io.kodama.feature.slack.messages.SlackContentParser;
import io.kodama.platform.db.Sql;
import java.time.Duration;

/** Assembles modals and Home tabs on one API node. */
public final class SlackViews {
  public static final Sql ERASE_USER = ViewStore.ERASE_USER;
  public static final Sql DELETE_EXPIRED = ViewStore.DELETE_EXPIRED;

  /** Leaves a bot two of the three seconds within which Slack's SDKs expect an acknowledgment. */
  private static final Duration ACKNOWLEDGMENT_WAIT = Duration.ofSeconds(1);

  private SlackViews() {}

  /** Adds the routes, and returns the Web API methods. */
  public static SlackMethods register(
      CoreServices core, ApiContext api, SlackInteractions interactions, SlackEvents events) {
    var store =
        new ViewStore(
            core.database(),
            core.ids(),
            changed ->
                api.roomChanges()
                    .publishStateChange(
                        changed.user(),
                        changed.isHome() ? StateChange.Topic.HOME : StateChange.Topic.VIEWS,
                        null));
    var parser = new ViewParser(new SlackContentParser(core.stores()), api.access());
    var home = new HomeRoutes(core, store, interactions, events, api.limits());
    events.completeWith(home::addView);
    api.add(home);
    api.add(new ViewRoutes(store, new ViewInteractions(store, parser, interactions), interactions));
    return new ViewMethods(store, new ViewLookup(store, ACKNOWLEDGMENT_WAIT), parser, interactions);
  }
}
