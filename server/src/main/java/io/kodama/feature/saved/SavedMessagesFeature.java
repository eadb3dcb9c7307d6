package io.kodama.feature.saved;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.core.feature.UserDataExport;
import io.kodama.core.store.Listed;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;

/** Messages that users save for later. */
public final class SavedMessagesFeature implements Feature {

  private static final int EXPORT_PAGE_SIZE = 200;

  private final CoreServices core;

  public SavedMessagesFeature(CoreServices core) {
    this.core = core;
  }

  @Override
  public void registerRoutes(ApiContext api) {
    api.add(
        new SavedRoutes(
            new SavedStore(core.database()),
            core.stores().changes(),
            api.limits(),
            api.announcements()));
  }

  @Override
  public void exportUserData(UserId user, UserDataExport export) {
    SavedStore store = new SavedStore(core.database());
    export.addList(
        "saved.json",
        cursor -> {
          Slice<Listed> page = store.saved(user, cursor, EXPORT_PAGE_SIZE);
          return new Slice<>(
              page.items().stream().map(Listed::message).toList(), page.nextCursor());
        });
  }
}
