package io.kodama.feature.drafts;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.core.feature.UserDataExport;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.util.List;

/** The drafts of rooms and threads, synchronized between a user's devices. */
public record DraftsFeature(CoreServices core) implements Feature {
  @Override
  public void registerRoutes(ApiContext api) {
    api.add(new DraftRoutes(new DraftStore(core.database()), api.limits(), api.roomChanges()));
  }

  @Override
  public void exportUserData(UserId user, UserDataExport export) {
    List<UserDraft> drafts = new DraftStore(core.database()).list(user);
    if (!drafts.isEmpty()) {
      export.addField("drafts.json", "drafts", drafts);
    }
  }

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(DraftStore.ERASE_USER);
  }
}
