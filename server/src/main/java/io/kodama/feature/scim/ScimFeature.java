package io.kodama.feature.scim;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.core.feature.UserDataExport;
import io.kodama.feature.groups.GroupsFeature;
import io.kodama.feature.users.UsersFeature;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.http.IntegrationType;
import io.kodama.platform.jobs.ItemGuard;
import java.util.List;
import java.util.Set;

/** Provisioning of users and groups with SCIM 2.0. */
@DependsOn({UsersFeature.class, GroupsFeature.class})
public record ScimFeature(CoreServices core, GroupsFeature groups) implements Feature {

  private ScimUserStore users() {
    return new ScimUserStore(
        core.database(),
        groups.store(),
        () -> core.settings().get(ScimSettings.GROUP),
        core.revocations(),
        core.ids(),
        core.clock());
  }

  @Override
  public void start() {
    ItemGuard guard = core.jobs().guard(ScimProfileCopier.JOB, core.database());
    core.jobs()
        .inBatches(ScimProfileCopier.JOB, new ScimProfileCopier(core.database(), guard)::runBatch);
  }

  @Override
  public void registerRoutes(ApiContext api) {
    ScimStore groupStore = new ScimGroupStore(groups.store(), core.ids(), core.clock());
    api.api()
        .addIntegration(
            request ->
                request.path().startsWith("/scim/")
                        && request.tokenTypes().contains(IntegrationType.API_KEYS)
                    ? Set.of(IntegrationType.SCIM, IntegrationType.API_KEYS)
                    : Set.of());
    api.api()
        .mount(
            ScimHttp.BASE,
            ScimHttp::convertError,
            new ScimResourceRoutes("/Users", users(), api.urls()),
            new ScimResourceRoutes("/Groups", groupStore, api.urls()),
            new ScimDiscoveryRoutes(api.urls()));
  }

  @Override
  public boolean managesAccount(UserId user) {
    return users().find(user.value()).filter(ScimUser::managed).isPresent();
  }

  @Override
  public void exportUserData(UserId user, UserDataExport export) {
    users()
        .find(user.value())
        .filter(ScimUser::managed)
        .ifPresent(found -> export.addField("scim.json", "attributes", found.attributes()));
  }

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(ScimUserStore.ERASE_USER);
  }
}
