package io.kodama.feature.ldap;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.core.feature.UserDataExport;
import io.kodama.feature.groups.GroupsFeature;
import io.kodama.feature.signin.SignInFeature;
import io.kodama.model.UserId;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.db.Sql;
import java.util.List;
import java.util.Optional;

/**
 * Sign-in and directory sync with LDAP and Active Directory. Both run in processes with the API
 * role.
 */
@DependsOn({SignInFeature.class, GroupsFeature.class})
public final class LdapFeature implements Feature {
  private final CoreServices core;
  private final SignInFeature signIn;
  private final GroupsFeature groups;
  private Optional<SyncScheduler> scheduler = Optional.empty();

  public LdapFeature(CoreServices core, SignInFeature signIn, GroupsFeature groups) {
    this.core = core;
    this.signIn = signIn;
    this.groups = groups;
  }

  @Override
  public void start() {
    LdapConfig config = core.config().get(LdapSettings.GROUP).orElse(null);
    if (config == null || !core.hasRole(ServerRole.API)) {
      return;
    }
    signIn.useDirectory(new LdapSignIn(core, config, signIn.hasher()));
    SyncScheduler syncs =
        new SyncScheduler(
            new DirectorySync(
                config, core.database(), groups.store(), core.ids(), core.clock(), core.jobs()),
            new SyncStateStore(core.database()),
            config.sync().interval(),
            core.clock());
    syncs.register(core.metrics());
    scheduler = Optional.of(syncs);
    core.jobs().schedule(SyncScheduler.JOB, syncs::runOnce);
  }

  @Override
  public void registerRoutes(ApiContext api) {
    api.add(new LdapRoutes(core.config().get(LdapSettings.GROUP), scheduler, core.clock()));
  }

  @Override
  public void exportUserData(UserId user, UserDataExport export) {
    new LdapAccountStore(core.database())
        .find(user)
        .ifPresent(
            account -> {
              export.addField("ldap.json", "external_id", account.externalId());
              export.addField("ldap.json", "login", account.login());
            });
  }

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(LdapAccountStore.ERASE_USER);
  }

  /** Returns the report of the latest sync of any process. Blocks. */
  public Optional<SyncReport> lastSync() {
    return scheduler.map(syncs -> syncs.refresh().lastSync());
  }
}
