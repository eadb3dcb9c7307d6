package io.kodama.feature.users;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.core.uploads.UploadPolicy;
import io.kodama.platform.runtime.StartupException;

/** The user directory, profiles, avatars and user lists in CSV. */
public record UsersFeature(CoreServices core) implements Feature {

  public UserAdminService administration(ApiContext api) {
    return new UserAdminService(
        new UserAdminStore(core.database()),
        UserErasure.statementsOf(api.features()),
        core.revocations(),
        core.clock());
  }

  @Override
  public void registerRoutes(ApiContext api) throws StartupException {
    api.add(
        new UserRoutes(
            core.stores(),
            core.adapters().presence(),
            api.views(),
            api.limits(),
            core.teamSettings(),
            core.clock()));
    api.add(
        new AvatarRoutes(
            core.stores().profiles(), UploadPolicy.of(core), api.limits(), core.teamSettings()));
    api.add(
        new ReconnectRoutes(
            api.api().parts(),
            new ProfileChangeStore(core.database()),
            core.stores().visibility()));
    api.add(new UserListRoutes(administration(api)));
  }
}
