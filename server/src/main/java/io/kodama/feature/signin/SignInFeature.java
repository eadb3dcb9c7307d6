package io.kodama.feature.signin;

import io.kodama.core.audit.AuditStore;
import io.kodama.core.auth.TeamRules;
import io.kodama.core.auth.Tickets;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.core.feature.UserDataExport;
import io.kodama.core.user.UserStore;
import io.kodama.feature.invitations.InvitationsFeature;
import io.kodama.feature.signin.oidc.IdentityStore;
import io.kodama.feature.signin.oidc.IdentityStore.Identity;
import io.kodama.feature.signin.oidc.OpenIdProviders;
import io.kodama.feature.signin.passkey.PasskeyStore;
import io.kodama.feature.signin.passkey.PasskeyStore.Passkey;
import io.kodama.feature.signin.passkey.Passkeys;
import io.kodama.feature.signin.password.PasswordHasher;
import io.kodama.feature.signin.password.ResetCodes;
import io.kodama.feature.signin.password.ResetStore;
import io.kodama.feature.signin.session.CredentialRegistry;
import io.kodama.feature.signin.twofactor.SecondSteps;
import io.kodama.feature.users.UsersFeature;
import io.kodama.model.UserId;
import io.kodama.platform.config.AuthConfig;
import io.kodama.platform.config.ProviderConfig;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Registration and sign-in: passwords, sessions, two-factor authentication, passkeys and single
 * sign-on.
 */
@DependsOn({UsersFeature.class, InvitationsFeature.class})
public final class SignInFeature implements Feature {

  /** How long a sign-in waits for a free password hasher. */
  private static final Duration HASHER_TIMEOUT = Duration.ofSeconds(5);

  private static final String EXPORT_FILE = "sign-ins.json";
  private static final long NO_SESSION = 0;

  private final CoreServices core;
  private final UsersFeature usersFeature;
  private final List<ProviderConfig> providerConfigs;
  private final PasswordHasher hasher;
  private final InstantSource twoFactorClock;

  /**
   * At most half of the cores hash passwords, so that after an outage existing sessions reconnect
   * before new sign-ins.
   */
  public SignInFeature(CoreServices core, UsersFeature users) {
    this(
        core,
        users,
        core.config().providers(),
        new PasswordHasher(
            Math.max(1, Runtime.getRuntime().availableProcessors() / 2), HASHER_TIMEOUT),
        core.clock());
  }

  public SignInFeature(
      CoreServices core,
      UsersFeature users,
      List<ProviderConfig> providerConfigs,
      PasswordHasher hasher,
      InstantSource twoFactorClock) {
    this.core = core;
    this.usersFeature = users;
    this.providerConfigs = providerConfigs;
    this.hasher = hasher;
    this.twoFactorClock = twoFactorClock;
  }

  public Accounts accounts() {
    return new Accounts(
        core.database(), core.tokens(), hasher, core.config().auth(), core.ids(), core.clock());
  }

  public SignInLimits limits(ApiContext api) {
    return new SignInLimits(api.limits(), api.settings().login(), accounts());
  }

  public CredentialRegistry credentials() {
    return new CredentialRegistry(
        core.database(), core.tokens(), core.config().auth().accessTtl(), core.ids(), core.clock());
  }

  public ResetCodes resetCodes() {
    return new ResetCodes(new ResetStore(core.database()), core.clock());
  }

  @Override
  public void registerRoutes(ApiContext api) {
    AuthConfig config = core.config().auth();
    InstantSource clock = core.clock();
    TeamRules rules = core.rules();
    UserStore users = core.stores().users();
    AuditStore audit = core.stores().audit();
    Accounts accounts = accounts();
    SignInLimits limits = limits(api);
    Tickets tickets = core.tokens().tickets(core.stores().tokens());
    Identities identities =
        new Identities(core.database(), core.tokens(), config, core.ids(), clock);
    OpenIdProviders providers = new OpenIdProviders(providerConfigs, tickets, clock);
    Passkeys passkeys = new Passkeys(new PasskeyStore(core.database()), tickets, core.ids(), clock);
    SecondSteps twoFactor =
        new SecondSteps(core.database(), core.tokens(), config, core.ids(), twoFactorClock);
    PasswordProof proof =
        new PasswordProof(accounts, identities, passkeys, api.limits(), api.links());
    GroupAccess groups =
        new GroupAccess(core.stores().rooms(), usersFeature.people(), api.arrivals(), clock);

    api.add(
        new RegistrationRoutes(
            accounts, rules, core.config().mail().isPresent(), limits, api.arrivals()));
    api.add(new AuthRoutes(accounts, limits, audit, clock));
    api.add(new SignInRoutes(accounts, credentials(), proof, api.limits()));
    api.add(new PersonSignInRoutes(accounts, credentials(), audit, clock));
    api.add(
        new SecondStepRoutes(
            twoFactor, accounts, users, rules, proof, api.limits(), limits, audit, clock));
    api.add(new PasskeyRoutes(passkeys, identities, users, rules, proof, limits, api.links()));
    api.add(
        new PasskeyAccountRoutes(passkeys, accounts, rules, limits, api.arrivals(), api.links()));
    api.add(
        new IdentityRoutes(
            providers, identities, rules, proof, limits, api.arrivals(), groups, api.links()));
    api.add(new PersonIdentityRoutes(identities, providers, users));
  }

  @Override
  public void exportUserData(UserId user, UserDataExport export) {
    export.addField(
        EXPORT_FILE,
        "sign_ins",
        accounts().signIns(user).stream()
            .map(session -> SignInRoutes.SignInView.of(session, NO_SESSION))
            .toList());
    export.addField(
        EXPORT_FILE,
        "identities",
        new IdentityStore(core.database()).of(user).stream().map(IdentityExport::of).toList());
    export.addField(
        EXPORT_FILE,
        "passkeys",
        new PasskeyStore(core.database()).of(user).stream().map(PasskeyExport::of).toList());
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
