package io.kodama.feature.signin;

import io.kodama.core.auth.SignInTickets;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.core.feature.UserDataExport;
import io.kodama.core.user.ProviderLogoutStore;
import io.kodama.core.user.UserStore;
import io.kodama.feature.groups.DirectoryGroups;
import io.kodama.feature.groups.GroupSource;
import io.kodama.feature.groups.GroupStore;
import io.kodama.feature.groups.GroupsFeature;
import io.kodama.feature.invitations.InvitationsFeature;
import io.kodama.feature.signin.oidc.AccountMatchStore;
import io.kodama.feature.signin.oidc.ExternalIdentityStore;
import io.kodama.feature.signin.oidc.ExternalIdentityStore.Identity;
import io.kodama.feature.signin.oidc.IssuerChangeGuard;
import io.kodama.feature.signin.oidc.MappedRoomStore;
import io.kodama.feature.signin.oidc.OpenIdProviderConfig;
import io.kodama.feature.signin.oidc.OpenIdProviderSettings;
import io.kodama.feature.signin.oidc.OpenIdProviders;
import io.kodama.feature.signin.oidc.OpenIdTestRoutes;
import io.kodama.feature.signin.passkey.PasskeyService;
import io.kodama.feature.signin.passkey.PasskeyStore;
import io.kodama.feature.signin.passkey.PasskeyStore.Passkey;
import io.kodama.feature.signin.password.PasswordHasher;
import io.kodama.feature.signin.password.PasswordResetCodes;
import io.kodama.feature.signin.password.PasswordResetStore;
import io.kodama.feature.signin.password.PasswordService;
import io.kodama.feature.signin.policy.SignInPolicy;
import io.kodama.feature.signin.policy.SignInPolicyEnforcer;
import io.kodama.feature.signin.policy.SignInPolicySettings;
import io.kodama.feature.signin.policy.SignInPolicyStore;
import io.kodama.feature.signin.policy.SignInRules;
import io.kodama.feature.signin.session.CredentialRegistry;
import io.kodama.feature.signin.session.SessionService;
import io.kodama.feature.signin.twofactor.TwoFactorService;
import io.kodama.feature.signin.twofactor.TwoFactorStore;
import io.kodama.feature.users.UsersFeature;
import io.kodama.model.UserId;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.db.Sql;
import io.kodama.platform.mail.MailSettings;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Registration and sign-in: passwords, sessions, two-factor authentication, passkeys and single
 * sign-on.
 */
@DependsOn({UsersFeature.class, InvitationsFeature.class, GroupsFeature.class})
public final class SignInFeature implements Feature {

  /** How long a sign-in waits for a free password hasher. */
  private static final Duration HASHER_TIMEOUT = Duration.ofSeconds(5);

  private static final String EXPORT_FILE = "sign-ins.json";
  private static final long NO_SESSION = 0;

  private @Nullable Reauthenticator reauthenticator;
  private final CoreServices core;
  private final UsersFeature usersFeature;
  private final Supplier<List<OpenIdProviderConfig>> providerConfigs;
  private final PasswordHasher hasher;
  private final InstantSource twoFactorClock;
  private final LogoutResults logoutResults = new LogoutResults();
  private volatile Supplier<Optional<PasswordDirectory>> directory = Optional::empty;
  private volatile Optional<DemoSignIn> demo = Optional.empty();

  /**
   * At most half of the cores hash passwords, so that after an outage existing sessions reconnect
   * before new sign-ins.
   */
  public SignInFeature(CoreServices core, UsersFeature users) {
    this(
        core,
        users,
        core.settings().supplier(OpenIdProviderSettings.GROUP),
        new PasswordHasher(
            Math.max(1, Runtime.getRuntime().availableProcessors() / 2), HASHER_TIMEOUT),
        core.clock());
  }

  public SignInFeature(
      CoreServices core,
      UsersFeature users,
      Supplier<List<OpenIdProviderConfig>> providerConfigs,
      PasswordHasher hasher,
      InstantSource twoFactorClock) {
    this.core = core;
    this.usersFeature = users;
    this.providerConfigs = providerConfigs;
    this.hasher = hasher;
    this.twoFactorClock = twoFactorClock;
  }

  /** Publishes accounts and their password to every visitor, until this process stops. */
  public void offerDemoAccounts(DemoSignIn accounts) {
    demo = Optional.of(accounts);
  }

  public AccountService accounts() {
    return new AccountService(
        core.database(),
        core.accessTokens(),
        passwords(),
        sessions(),
        rules(),
        core.clock(),
        () -> directory.get());
  }

  public RegistrationService registrations() {
    return new RegistrationService(
        new RegistrationStore(core.database()),
        core.stores().users(),
        passwords(),
        sessions(),
        rules(),
        core.ids(),
        core.clock());
  }

  public SetupCodeStore setupCodes() {
    return new SetupCodeStore(core.database());
  }

  private SignInPolicy policy() {
    return core.settings().get(SignInPolicySettings.GROUP);
  }

  private SignInRules rules() {
    return new SignInRules(new SignInPolicyStore(core.database()), this::policy);
  }

  private PasswordService passwords() {
    return new PasswordService(hasher, core.stores().users(), () -> policy().minPasswordLength());
  }

  private SessionService sessions() {
    return new SessionService(
        rules(),
        core.stores().audit(),
        core.stores().tokens(),
        core.accessTokens(),
        core.config().auth(),
        core.ids(),
        core.clock());
  }

  /** Lets a directory verify the passwords of its accounts. Call it before the port opens. */
  public void useDirectory(Supplier<Optional<PasswordDirectory>> current) {
    directory = current;
  }

  /** Returns the hasher that all sign-ins share, which bounds their CPU and memory use. */
  public PasswordHasher hasher() {
    return hasher;
  }

  public LogoutResults logoutResults() {
    return logoutResults;
  }

  public SignInRateLimits limits(ApiContext api) {
    return new SignInRateLimits(api.limits(), api.settings().login(), accounts());
  }

  public CredentialRegistry credentials() {
    return new CredentialRegistry(
        core.database(),
        core.accessTokens(),
        core.config().auth().accessTtl(),
        core.ids(),
        core.clock());
  }

  /** Returns the check for changes to sign-in methods. Call it after {@link #registerRoutes}. */
  public Reauthenticator reauthenticator() {
    return Objects.requireNonNull(reauthenticator);
  }

  /**
   * Returns the source of reset codes, which creates none for a user who must use single sign-on.
   */
  public PasswordResetCodes resetCodes() {
    return new PasswordResetCodes(
        new PasswordResetStore(core.database()), core.clock(), user -> !rules().requiresSso(user));
  }

  @Override
  public void start() {
    if (core.hasRole(ServerRole.API)) {
      var enforcer =
          new SignInPolicyEnforcer(
              rules().store(),
              this::policy,
              core.database().commitMonitor().changes("credentials"),
              core.clock());
      core.jobs().schedule(SignInPolicyEnforcer.JOB, enforcer::runOnce);
    }
  }

  @Override
  public void registerRoutes(ApiContext api) {
    SignInRules rules = rules();
    SessionService sessions = sessions();
    InstantSource clock = core.clock();
    TeamSettingsService teamSettings = core.teamSettings();
    UserStore users = core.stores().users();
    SignInFailures failures = new SignInFailures(core.stores().audit(), clock);
    AccountService accounts = accounts();
    SignInRateLimits limits = limits(api);
    SignInTickets tickets = core.accessTokens().tickets(core.stores().tokens());

    OpenIdProviders providers = new OpenIdProviders(providerConfigs, tickets, clock);
    ExternalIdentityService identities =
        new ExternalIdentityService(
            core.database(), core.accessTokens(), sessions, rules, providers, core.ids(), clock);
    PasskeyService passkeys =
        new PasskeyService(new PasskeyStore(core.database()), tickets, core.ids(), clock);
    TwoFactorService twoFactor =
        new TwoFactorService(core.database(), core.accessTokens(), sessions, rules, twoFactorClock);
    Reauthenticator proof =
        new Reauthenticator(accounts, identities, passkeys, api.limits(), api.urls());
    reauthenticator = proof;
    GroupSynchronizer groups =
        new GroupSynchronizer(
            identities,
            new MappedRoomStore(core.database()),
            usersFeature.administration(api),
            api.membershipPublisher(),
            new DirectoryGroups(groupStore(api), GroupSource.OPENID, core.ids(), clock),
            clock);

    SetupGuard setup = new SetupGuard(registrations(), setupCodes());

    core.settings().guard(new LockoutGuard(rules.store()));
    api.add(
        new RegistrationRoutes(
            registrations(),
            setup,
            teamSettings,
            () -> core.settings().get(MailSettings.GROUP).isPresent(),
            () -> demo,
            limits,
            api.membershipPublisher()));
    api.add(new AuthRoutes(accounts, rules, limits, failures));
    api.add(new SessionRoutes(accounts, credentials(), proof, api.limits()));
    api.add(
        new SignInCodeRoutes(
            new SignInCodeStore(core.database()),
            accounts,
            proof,
            limits,
            api.urls(),
            clock,
            failures));
    api.add(
        new EnrollmentRoutes(
            tickets,
            rules,
            sessions,
            twoFactor,
            passkeys,
            teamSettings,
            limits,
            api.urls(),
            clock));
    api.add(new AdminSessionRoutes(accounts, credentials()));
    api.add(
        new LostDeviceRoutes(
            new LostDeviceStore(core.database(), rules),
            passkeys,
            users,
            core.accessTokens(),
            clock));
    api.add(
        new TwoFactorRoutes(
            twoFactor,
            accounts,
            users,
            rules,
            teamSettings,
            proof,
            api.limits(),
            limits,
            failures));
    api.add(
        new PasskeyRoutes(
            passkeys,
            accounts,
            sessions,
            rules,
            clock,
            users,
            teamSettings,
            proof,
            limits,
            api.urls(),
            failures));
    api.add(
        new PasskeyRegistrationRoutes(
            passkeys,
            registrations(),
            setup,
            teamSettings,
            limits,
            api.membershipPublisher(),
            api.urls()));
    api.add(
        new SingleSignOnRoutes(
            providers,
            identities,
            setup,
            teamSettings,
            proof,
            limits,
            api.membershipPublisher(),
            groups,
            api.urls(),
            failures));
    api.add(new OpenIdTestRoutes(core.settings(), providers, api.urls()));
    core.settings()
        .guard(
            OpenIdProviderSettings.GROUP,
            new IssuerChangeGuard(new ExternalIdentityStore(core.database())));
    api.api()
        .mount(
            BackChannelLogoutRoutes.BASE,
            UnaryOperator.identity(),
            new BackChannelLogoutRoutes(
                providers,
                new ProviderLogoutStore(core.database()),
                logoutResults,
                core.accessTokens(),
                api.limits(),
                clock));
    AccountMatchStore matches = new AccountMatchStore(core.database());
    api.add(new SignInPreviewRoutes(core.settings(), rules.store(), matches));
    api.add(new AdminExternalIdentityRoutes(identities, matches, groups, providers, users));
  }

  private static GroupStore groupStore(ApiContext api) {
    return api.features().stream()
        .filter(GroupsFeature.class::isInstance)
        .map(feature -> ((GroupsFeature) feature).store())
        .findFirst()
        .orElseThrow();
  }

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(RegistrationStore.ERASE_USER);
  }

  @Override
  public void exportUserData(UserId user, UserDataExport export) {
    export.addField(
        EXPORT_FILE,
        "sign_ins",
        accounts().listSessions(user).stream()
            .map(session -> SessionRoutes.SessionView.of(session, NO_SESSION))
            .toList());
    export.addField(
        EXPORT_FILE,
        "identities",
        new ExternalIdentityStore(core.database())
            .list(user).stream().map(IdentityExport::of).toList());
    export.addField(
        EXPORT_FILE,
        "passkeys",
        new PasskeyStore(core.database()).list(user).stream().map(PasskeyExport::of).toList());
    export.addField(
        EXPORT_FILE, "two_factor", new TwoFactorStore(core.database()).find(user).isPresent());
  }

  record IdentityExport(
      String provider, String label, Instant createdAt, @Nullable Instant lastUsedAt) {
    static IdentityExport of(Identity identity) {
      return new IdentityExport(
          identity.provider(), identity.label(), identity.createdAt(), identity.lastUsedAt());
    }
  }

  record PasskeyExport(String name, Instant createdAt, @Nullable Instant lastUsedAt) {
    static PasskeyExport of(Passkey key) {
      return new PasskeyExport(key.name(), key.createdAt(), key.lastUsedAt());
    }
  }
}
