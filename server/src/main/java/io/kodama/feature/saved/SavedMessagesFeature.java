package io.kodama.feature.saved;

import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.core.feature.UserDataExport;
import io.kodama.feature.notifications.NotificationsFeature;
import io.kodama.feature.saved.reminders.Reminders;
import io.kodama.model.UserId;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.runtime.StartupException;
import java.time.Duration;
import java.util.List;

/** Messages that users save for later, and their reminders. */
@DependsOn(NotificationsFeature.class)
public record SavedMessagesFeature(CoreServices core) implements Feature {

  private static final int EXPORT_PAGE_SIZE = 200;
  private static final Job JOB =
      Job.delayed("reminders", Duration.ofSeconds(1)).skipping(TextKey.SKIPPED_REMINDER);

  @Override
  public void start() throws StartupException {
    if (core.hasRole(ServerRole.API)) {
      RoomChangePublisher publisher =
          new RoomChangePublisher(core.adapters().delivery(), core.stores().sendingRules());
      Reminders reminders =
          new Reminders(
              core.database(),
              publisher,
              core.jobs().guard(JOB, core.database()),
              core.clock(),
              core.metrics().register(Reminders.DELAY));
      core.jobs()
          .drain(
              JOB,
              core.database().commitMonitor().changes("saved_messages"),
              reminders::backlog,
              reminders::runOnce);
    }
  }

  @Override
  public void registerRoutes(ApiContext api) {
    api.add(
        new SavedMessageRoutes(
            new SavedMessageStore(core.database()),
            core.stores().changes(),
            api.limits(),
            api.roomChanges(),
            core.clock()));
  }

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(SavedMessageStore.ERASE_USER);
  }

  @Override
  public void exportUserData(UserId user, UserDataExport export) {
    SavedMessageStore store = new SavedMessageStore(core.database());
    export.addList(
        "saved.json",
        cursor -> {
          Slice<SavedMessage> page = store.list(user, cursor, EXPORT_PAGE_SIZE);
          return new Slice<>(
              page.items().stream().map(saved -> saved.view(saved.message())).toList(),
              page.nextCursor());
        });
  }
}
