package io.kodama.feature.users;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.core.feature.UserDataExport;
import io.kodama.core.uploads.AvatarImageRoutes;
import io.kodama.core.uploads.UploadPolicy;
import io.kodama.core.user.FormerUsernames;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.mail.MailSettings;
import io.kodama.platform.runtime.StartupException;
import java.time.Instant;
import java.util.List;

/** The user directory, profiles, avatars and user lists in CSV. */
public record UsersFeature(CoreServices core) implements Feature {

  public UserAdminService administration(ApiContext api) {
    return new UserAdminService(
        new UserAdminStore(core.database()),
        usernames(),
        UserErasure.statementsOf(api.features()),
        core.revocations(),
        core.clock());
  }

  public UsernameChanges usernames() {
    return new UsernameChanges(core.database(), core.config().auth().admins(), core.clock());
  }

  @Override
  public void exportUserData(UserId user, UserDataExport export) {
    List<String> names =
        core.database()
            .autocommit(
                "list former usernames",
                connection -> FormerUsernames.list(connection, user, Instant.EPOCH));
    if (!names.isEmpty()) {
      export.addField("usernames.json", "former_usernames", names);
    }
  }

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(FormerUsernames.ERASE_USER);
  }

  @Override
  public void registerRoutes(ApiContext api) throws StartupException {
    api.add(
        new UserRoutes(
            core.stores(),
            usernames(),
            api::isManaged,
            core.adapters().presence(),
            api.views(),
            api.limits(),
            core.teamSettings(),
            core.clock()));
    api.add(
        new DirectoryRoutes(
            new DirectoryStore(core.database()),
            core.stores().visibility(),
            new ManagedFields(api::isManaged),
            core.clock()));
    api.add(
        new AvatarRoutes(core.stores(), UploadPolicy.of(core), api.limits(), core.teamSettings()));
    api.add(new AvatarImageRoutes(core.stores().profiles(), UploadPolicy.of(core)));
    api.add(
        new ReconnectRoutes(
            api.api().parts(),
            new ProfileChangeStore(core.database()),
            core.stores().visibility()));
    api.add(
        new UserListRoutes(
            administration(api), () -> core.settings().get(MailSettings.GROUP).isPresent()));
  }
}
