package io.kodama.feature.groups;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.core.feature.UserDataExport;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.util.List;

/** User groups, their members and their rooms. Processes with the API role run the room sync. */
public final class GroupsFeature implements Feature {

  private final CoreServices core;
  private volatile Runnable wakeRoomSync = () -> {};

  public GroupsFeature(CoreServices core) {
    this.core = core;
  }

  public GroupStore store() {
    return new GroupStore(
        core.database(),
        () -> {
          wakeRoomSync.run();
          core.permissions().refresh();
          core.stores().sendingRules().refresh(); // they list the large groups
        });
  }

  @Override
  public void registerRoutes(ApiContext api) {
    RoomSync sync =
        new RoomSync(new RoomSyncStore(core.database()), api.membershipPublisher(), core.clock());
    wakeRoomSync = sync.start(core.jobs())::wake;
    api.add(new GroupRoutes(store(), core.stores(), api.access(), api.views()));
    api.add(new AdminGroupRoutes(store(), core.stores().users(), core.ids(), core.clock()));
  }

  @Override
  public void exportUserData(UserId user, UserDataExport export) {
    List<GroupExport> groups =
        store().listByMember(user).stream()
            .map(group -> new GroupExport(group.handle(), group.name()))
            .toList();
    if (!groups.isEmpty()) {
      export.addField("groups.json", "groups", groups);
    }
  }

  record GroupExport(String handle, String name) {}

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(GroupStore.ERASE_USER);
  }
}
