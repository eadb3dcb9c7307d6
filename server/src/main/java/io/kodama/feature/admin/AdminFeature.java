package io.kodama.feature.admin;

import io.kodama.core.api.CoreStores;
import io.kodama.core.audit.AuditStore;
import io.kodama.core.auth.ApiKeyService;
import io.kodama.core.auth.ApiKeySettings;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.core.presence.Presence;
import io.kodama.core.store.Actor;
import io.kodama.core.user.ApplicationUserStore;
import io.kodama.core.user.ExternalIdStore;
import io.kodama.core.user.UserStore.PromotionResult;
import io.kodama.feature.email.EmailFeature;
import io.kodama.feature.integrations.IntegrationsFeature;
import io.kodama.feature.rooms.RoomsFeature;
import io.kodama.feature.signin.SignInFeature;
import io.kodama.feature.users.UsersFeature;
import io.kodama.platform.config.AuthConfig;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.config.TeamSettings;
import io.kodama.platform.db.Sql;
import io.kodama.platform.http.NetworkSettings;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.runtime.StartupException;
import java.time.InstantSource;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The administration API: users, provisioning, server settings, the audit log and monitoring. */
@DependsOn({
  UsersFeature.class,
  SignInFeature.class,
  RoomsFeature.class,
  EmailFeature.class,
  IntegrationsFeature.class
})
public record AdminFeature(
    CoreServices core,
    UsersFeature users,
    SignInFeature signIn,
    RoomsFeature rooms,
    EmailFeature email,
    IntegrationsFeature integrations)
    implements Feature {

  private static final Logger LOG = LoggerFactory.getLogger(AdminFeature.class);

  @Override
  public void start() {
    if (core.hasRole(ServerRole.API) || core.hasRole(ServerRole.GATEWAY)) {
      ScheduledJob expiry =
          core.jobs()
              .poll(
                  ApiKeyService.EXPIRY_JOB,
                  core.database().commitMonitor().changes("credentials"),
                  core.newApiKeyService()::revokeExpired);
      core.settings().onChange(ApiKeySettings.MAX_LIFETIME, _ -> expiry.wake());
    }
    if (core.hasRole(ServerRole.API)) {
      AuditLogStream.start(core);
      appointAdmins(core.config().auth());
      // Stored, because the statement that commits a message reads it.
      core.config()
          .get(TeamSettings.LINK_PREVIEWS)
          .ifPresent(
              enabled ->
                  core.stores()
                      .settings()
                      .setLinkPreviews(enabled, Actor.OPERATOR, core.clock().instant()));
    }
  }

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(AuditStore.ERASE_USER);
  }

  @Override
  public List<Sql> expiryStatements() {
    return List.of(AuditStore.DELETE_EXPIRED);
  }

  @Override
  public void registerRoutes(ApiContext api) throws StartupException {
    CoreStores stores = core.stores();
    InstantSource clock = core.clock();
    Presence presence = core.adapters().presence();
    ExternalIdMapper externalIds = new ExternalIdMapper(new ExternalIdStore(core.database()));
    api.add(new StatsRoutes(stores.rooms(), presence, api.status(), clock));
    api.add(new OperationsRoutes(api.status().samples(), clock));
    api.add(
        new ServerSettingsRoutes(
            core.teamSettings(),
            core.settings(),
            core.stores().settings(),
            core.stores().sendingRules(),
            core.clock(),
            () -> email.outbox().isPresent(),
            core.config().get(TeamSettings.LINK_PREVIEWS).isPresent()));
    api.add(new ConfigRoutes(core.settings()));
    api.add(new AuditRoutes(stores.audit(), api.features()));
    api.add(new ApiKeyRoutes(api.authentication().apiKeys(), core.revocations(), clock));
    core.settings()
        .guard(
            ApiKeySettings.MAX_LIFETIME, (_, _, request) -> ApiKeyRoutes.requireKeyIssuer(request));
    core.settings()
        .guard(
            NetworkSettings.GROUP, (_, after, request) -> NetworkPolicyGuard.check(after, request));
    ApplicationUserStore applicationUsers = new ApplicationUserStore(core.database());
    api.add(
        new ProvisioningRoutes(
            stores.users(),
            users.usernames(),
            applicationUsers,
            new ConfiguredAdminStore(core.database()),
            externalIds,
            core.ids(),
            clock));
    api.add(
        new AdminRoutes(
            stores.users(), externalIds, signIn.credentials(), api.settings().accessTtl(), clock));
    api.add(
        new AdminRoomRoutes(
            stores.users(),
            stores.rooms(),
            rooms.administration(api),
            externalIds,
            api.roomChanges(),
            core.ids(),
            clock));
    AdminUserRoutes userRoutes =
        new AdminUserRoutes(
            users.administration(api),
            applicationUsers,
            signIn.resetCodes(),
            email::outbox,
            presence,
            api.membershipPublisher(),
            api.urls(),
            clock);
    api.add(userRoutes);
    api.add(new BulkUserRoutes(userRoutes, signIn.credentials(), api.authentication()));
    api.add(
        new CredentialRoutes(
            signIn.credentials(),
            integrations.incomingWebhookAccounts(api),
            integrations.outgoingWebhooks(),
            clock));
  }

  private void appointAdmins(AuthConfig auth) {
    if (auth.admins().isEmpty()) {
      return;
    }
    PromotionResult result =
        new ConfiguredAdminStore(core.database()).promote(auth.admins(), core.clock().instant());
    if (!result.promoted().isEmpty()) {
      LOG.info("new administrators {}, named by auth.admins", result.promoted());
    }
    if (!result.unknown().isEmpty()) {
      LOG.warn(
          "auth.admins lists {}, which had no account when listed or have passed to another one. They"
              + " were not promoted. Check that each is the right person, and promote it under"
              + " Administration > Users, or create it with `kodama user create --admin`",
          result.unknown());
    }
  }
}
