package io.kodama.feature.sidebar;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.core.feature.UserDataExport;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.util.List;

/** Favorite rooms and sidebar sections, synchronized between a user's devices. */
public record SidebarFeature(CoreServices core) implements Feature {
  @Override
  public void registerRoutes(ApiContext api) {
    api.add(new SidebarRoutes(new SidebarStore(core.database()), api.limits(), api.roomChanges()));
  }

  @Override
  public void exportUserData(UserId user, UserDataExport export) {
    export.addField(
        "sidebar.json", "sidebar", new SidebarStore(core.database()).find(user).sidebar());
  }

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(SidebarStore.ERASE_USER);
  }
}
