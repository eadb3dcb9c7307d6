package io.kodama.feature.requests;

import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.feature.notifications.NotificationsFeature;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.db.Sql;
import io.kodama.platform.runtime.StartupException;
import java.util.List;

/** Tasks and approvals, and the lists and reminders that they share with confirmation requests. */
@DependsOn(NotificationsFeature.class)
public record RequestsFeature(CoreServices core, NotificationsFeature notifications)
    implements Feature {

  @Override
  public void start() throws StartupException {
    if (core.hasRole(ServerRole.API)) {
      RequestFollowUps followUps =
          new RequestFollowUps(
              core.database(),
              core.stores().changes(),
              notifications.requestNotifier(),
              new RoomChangePublisher(core.adapters().delivery(), core.stores().sendingRules()),
              core.jobs().guard(RequestFollowUps.JOB, core.database()));
      core.jobs()
          .drain(
              RequestFollowUps.JOB,
              core.database().commitMonitor().changes("request_entries"),
              followUps::backlog,
              followUps::runOnce);
    }
  }

  @Override
  public void registerRoutes(ApiContext api) {
    api.add(new RequestRoutes(core.stores(), api.messageChanges(), api.access()));
    api.add(
        new RequestListRoutes(
            new RequestListStore(core.database()), core.stores().changes(), api.access()));
    api.add(
        new ReminderRoutes(
            new ReminderStore(core.database(), notifications.requestNotifier()),
            core.stores(),
            api.access(),
            api.limits(),
            core.clock()));
  }

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(RequestIndexer.ERASE_USER);
  }

  @Override
  public List<Sql> expiryStatements() {
    return List.of(RequestListStore.EXPIRE_ANNOUNCEMENTS);
  }
}
