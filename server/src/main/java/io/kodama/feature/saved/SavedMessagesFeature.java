package io.kodama.feature.saved;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.core.feature.UserDataExport;
import io.kodama.core.store.ListedMessage;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import java.util.List;

/** Messages that users save for later. */
public record SavedMessagesFeature(CoreServices core) implements Feature {

  private static final int EXPORT_PAGE_SIZE = 200;

  @Override
  public void registerRoutes(ApiContext api) {
    api.add(
        new SavedMessageRoutes(
            new SavedMessageStore(core.database()),
            core.stores().changes(),
            api.limits(),
            api.roomChanges()));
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
          Slice<ListedMessage> page = store.list(user, cursor, EXPORT_PAGE_SIZE);
          return new Slice<>(
              page.items().stream().map(ListedMessage::message).toList(), page.nextCursor());
        });
  }
}
