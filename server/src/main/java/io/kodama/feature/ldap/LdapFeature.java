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
import io.kodama.platform.jobs.ItemGuard;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Sign-in and directory sync with LDAP and Active Directory. Both run in processes with the API
 * role.
 */
@DependsOn({SignInFeature.class, GroupsFeature.class})
public final class LdapFeature implements Feature {
  private final CoreServices core;
  private final SignInFeature signIn;
  private final GroupsFeature groups;
  private final Supplier<Optional<SyncScheduler>> scheduler;

  public LdapFeature(CoreServices core, SignInFeature signIn, GroupsFeature groups) {
    this.core = core;
    this.signIn = signIn;
    this.groups = groups;
    this.scheduler =
        core.settings().derive(LdapSettings.GROUP, ldap -> ldap.map(this::createScheduler));
  }

  @Override
  public void start() {
    if (core.hasRole(ServerRole.API)) {
      SyncScheduler.register(core.metrics(), scheduler);
      ItemGuard guard = core.jobs().deferringGuard(SyncScheduler.JOB, core.database());
      core.settings()
          .runJobs(
              LdapSettings.GROUP,
              _ ->
                  List.of(
                      core.jobs()
                          .schedule(
                              SyncScheduler.JOB,
                              () -> scheduler.get().ifPresent(current -> current.runOnce(guard)))));
    }
  }

  private SyncScheduler createScheduler(LdapConfig config) {
    return new SyncScheduler(
        new DirectorySync(
            config, core.database(), groups.store(), core.ids(), core.clock(), core.jobs()),
        new SyncStateStore(core.database()),
        config.sync().interval(),
        core.clock());
  }

  @Override
  public void registerRoutes(ApiContext api) {
    signIn.useDirectory(
        core.settings()
            .derive(
                LdapSettings.GROUP,
                ldap -> ldap.map(config -> new LdapSignIn(core, config, signIn.hasher()))));
    core.settings()
        .guard(
            LdapSettings.GROUP,
            new LdapLockoutGuard(new LdapAccountStore(core.database()), core.clock()));
    api.add(new LdapRoutes(core.settings(), scheduler, core.clock()));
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
  public boolean managesAccount(UserId user) {
    return core.settings().get(LdapSettings.GROUP).isPresent()
        && new LdapAccountStore(core.database()).find(user).isPresent();
  }

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(LdapAccountStore.ERASE_USER);
  }

  /** Returns the report of the latest sync of any process. Blocks. */
  public Optional<SyncReport> lastSync() {
    return scheduler.get().map(syncs -> syncs.refresh().lastSync());
  }
}
