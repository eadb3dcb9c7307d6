package io.kodama.feature.scheduled;

import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.audit.AuditAction;
import io.kodama.core.delivery.StateChange;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.core.feature.UserDataExport;
import io.kodama.feature.linkpreviews.LinkPreviewsFeature;
import io.kodama.feature.linkpreviews.MessageImages;
import io.kodama.feature.notifications.NotificationsFeature;
import io.kodama.feature.saved.SavedMessagesFeature;
import io.kodama.model.UserId;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.version.GatedFeature;
import io.kodama.platform.version.Release;
import java.util.List;
import java.util.function.Consumer;

/**
 * Messages that users schedule for later, once or repeatedly. Every process with the API role sends
 * those that are due.
 */
@DependsOn({LinkPreviewsFeature.class, NotificationsFeature.class, SavedMessagesFeature.class})
public record ScheduledMessagesFeature(CoreServices core) implements Feature {

  public static final GatedFeature REPEAT =
      new GatedFeature(
          "repeating_messages",
          Release.V0_6_0,
          "Creating a repeating message",
          "It sends one occurrence and ends the series.");

  private static final int EXPORT_PAGE_SIZE = 200;

  @Override
  public void start() throws StartupException {
    if (core.hasRole(ServerRole.API)) {
      SeriesTimer series =
          new SeriesTimer(
              core.database(), core.settings().supplier(DaysOffSettings.GROUP), changeNotifier());
      core.settings().onChange(DaysOffSettings.GROUP, _ -> series.applyDaysOff());
      ScheduledMessageSender sender =
          new ScheduledMessageSender(
              new DueMessageStore(core.database()),
              series,
              new SeriesHandover(core.database(), new NotificationsFeature(core).requestNotifier()),
              intake(),
              new MessageImages(core.stores(), core.ids()),
              core.adapters().ingest(),
              new ScheduledMessageMetrics(core.metrics(), core.clock()),
              changeNotifier());
      ItemGuard guard = core.jobs().guard(ScheduledMessageSender.JOB, core.database());
      core.jobs()
          .drain(
              ScheduledMessageSender.JOB,
              core.database().commitMonitor().changes("scheduled_messages"),
              sender::backlog,
              () -> sender.runOnce(guard));
    }
  }

  @Override
  public void registerRoutes(ApiContext api) throws StartupException {
    ScheduledMessageStore store = new ScheduledMessageStore(core.database());
    SeriesPlanner planner = planner();
    api.add(
        new ScheduledMessageRoutes(
            store, intake(), planner, api.limits(), core.clock(), changeNotifier()));
    api.add(
        new RoomSeriesRoutes(
            store, intake(), planner, api.access(), api.limits(), changeNotifier()));
  }

  @Override
  public List<AuditAction> auditActions() {
    return List.of(SeriesAction.values());
  }

  @Override
  public void exportUserData(UserId user, UserDataExport export) {
    ScheduledMessageStore store = new ScheduledMessageStore(core.database());
    export.addList(
        "scheduled.json",
        cursor -> ScheduledMessageJson.view(store.list(user, cursor, EXPORT_PAGE_SIZE)));
  }

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(
        SeriesHandover.HAND_OVER,
        SeriesHandover.ERASE_PREVIOUS_AUTHOR,
        ScheduledMessageStore.ERASE_USER);
  }

  public MessageScheduler scheduler() throws StartupException {
    return new MessageScheduler(
        new ScheduledMessageStore(core.database()), intake(), planner(), changeNotifier());
  }

  private SeriesPlanner planner() {
    return new SeriesPlanner(core.settings().supplier(DaysOffSettings.GROUP), core.clock());
  }

  private IntakeCheck intake() {
    return new IntakeCheck(core.stores(), core.clock(), core.metrics().traces());
  }

  private Consumer<UserId> changeNotifier() throws StartupException {
    RoomChangePublisher publisher =
        new RoomChangePublisher(core.adapters().delivery(), core.stores().sendingRules());
    return user -> publisher.publishStateChange(user, StateChange.Topic.SCHEDULED, null);
  }

  @Override
  public List<Sql> expiryStatements() {
    return List.of(ScheduledMessageStore.DELETE_FINISHED);
  }
}
