package io.kodama.feature.signin;

import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import io.kodama.core.api.Arrivals;
import io.kodama.core.auth.AccountName;
import io.kodama.core.auth.TeamRules;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Links;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Problem.Code;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Actor;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.Identities.SignUp;
import io.kodama.feature.signin.oidc.IdentityStore.Given;
import io.kodama.feature.signin.oidc.IdentityStore.Identity;
import io.kodama.feature.signin.oidc.IdentityStore.Link;
import io.kodama.feature.signin.oidc.OpenIdProvider;
import io.kodama.feature.signin.oidc.OpenIdProvider.Arrival;
import io.kodama.feature.signin.oidc.OpenIdProvider.Comeback;
import io.kodama.feature.signin.oidc.OpenIdProvider.Departure;
import io.kodama.feature.signin.oidc.OpenIdProviders;
import io.kodama.feature.signin.oidc.OutsideAccount;
import io.kodama.feature.signin.session.Grant;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Single sign-on with OpenID Connect. A user who returns from the identity provider receives a
 * ticket that proves the external identity. With it the user can sign in, register, or link the
 * identity to the current account.
 */
public final class IdentityRoutes implements Routes {

  private static final Logger LOG = LoggerFactory.getLogger(IdentityRoutes.class);
  private static final Duration RETRY = Duration.ofSeconds(5);

  private final OpenIdProviders providers;
  private final Identities identities;
  private final TeamRules rules;
  private final PasswordProof proof;
  private final SignInLimits limits;
  private final Arrivals arrivals;
  private final GroupAccess groups;
  private final Links links;

  public IdentityRoutes(
      OpenIdProviders providers,
      Identities identities,
      TeamRules rules,
      PasswordProof proof,
      SignInLimits limits,
      Arrivals arrivals,
      GroupAccess groups,
      Links links) {
    this.providers = providers;
    this.identities = identities;
    this.rules = rules;
    this.proof = proof;
    this.limits = limits;
    this.arrivals = arrivals;
    this.groups = groups;
    this.links = links;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.open("GET", "/auth/providers", this::providers),
        Endpoint.open("POST", "/auth/providers/:provider_id", this::depart),
        Endpoint.open("POST", "/auth/providers/:provider_id/identity", this::arrive),
        Endpoint.open("POST", "/auth/identity", this::signIn),
        Endpoint.open("POST", "/auth/identity/account", this::register),
        Endpoint.of("GET", "/auth/identities", USER_READ, this::list),
        Endpoint.of("POST", "/auth/identities", USER_WRITE, this::link),
        Endpoint.of("DELETE", "/auth/identities/:identity_id", USER_WRITE, this::unlink));
  }

  record ProviderView(String providerId, String name) {}

  record ProviderList(List<ProviderView> providers) {}

  record Way(String url, String ticket) {}

  public record Back(
      @Nullable String ticket,
      @Nullable String state,
      @Nullable String code,
      @Nullable String issuer) {}

  /**
   * @param known whether the identity is linked to an account; if not, the names are suggestions
   *     for a new one
   */
  record Confirmed(String identity, boolean known, String username, String displayName) {}

  public record IdentitySignIn(@Nullable String identity, @Nullable String deviceId) {}

  public record NewAccount(
      @Nullable String identity,
      @Nullable String username,
      @Nullable String displayName,
      @Nullable String deviceId,
      @Nullable String invite) {}

  /** Includes the fields of {@link PasswordProof.Proof} to reauthenticate the caller. */
  public record Linking(
      @Nullable String identity,
      @Nullable String password,
      @Nullable String ticket,
      @Nullable String credential) {}

  record IdentityView(
      String identityId,
      String providerId,
      String provider,
      String label,
      Instant createdAt,
      @Nullable Instant lastUsedAt) {}

  record IdentityList(List<IdentityView> identities) {}

  private Answer providers(Call call) {
    return Answer.ok(
        new ProviderList(
            providers.all().stream()
                .map(provider -> new ProviderView(provider.id(), provider.name()))
                .toList()));
  }

  private OpenIdProvider provider(Call call) {
    return providers
        .find(call.path().getOrDefault("provider_id", ""))
        .orElseThrow(() -> Problem.notFound("provider"));
  }

  private Answer depart(Call call) {
    OpenIdProvider provider = provider(call);
    try {
      Departure departure = provider.depart(links.comeback(call, provider.id()));
      return Answer.ok(new Way(departure.url(), departure.ticket()));
    } catch (IOException e) {
      throw away(provider);
    }
  }

  private static Problem away(OpenIdProvider provider) {
    return Problem.busy(provider.name() + " does not answer", RETRY);
  }

  private Answer arrive(Call call) {
    Back back = call.body(Back.class);
    OpenIdProvider provider = provider(call);
    Comeback comeback =
        new Comeback(
            Fields.required(back.ticket(), "ticket"),
            Fields.required(back.state(), "state"),
            Fields.required(back.code(), "code"),
            back.issuer());
    limits.registrationFrom(call);
    return switch (provider.arrive(comeback)) {
      case Arrival.Known(OutsideAccount account) -> Answer.ok(confirmed(account));
      case Arrival.Stranger() ->
          throw Problem.of(
              Code.IDENTITY_REFUSED, "this account does not belong to those that may come");
      case Arrival.Refused(String why) -> {
        LOG.info("sign-in with {} was refused: {}", provider.name(), why);
        throw invalid();
      }
      case Arrival.Unreachable(String why) -> {
        LOG.warn("sign-in with {} did not work: {}", provider.name(), why);
        throw away(provider);
      }
    };
  }

  private Confirmed confirmed(OutsideAccount account) {
    Optional<User> linked = identities.find(account).map(Link::user);
    String identity = identities.ticket(account, linked.map(User::userId).orElse(null));
    return linked
        .map(user -> new Confirmed(identity, true, user.username(), user.displayName()))
        .orElseGet(() -> new Confirmed(identity, false, account.username(), account.displayName()));
  }

  private static Problem invalid() {
    return Problem.of(Code.IDENTITY_INVALID, "the provider did not confirm it, or too long ago");
  }

  private OutsideAccount account(@Nullable String identity) {
    return identities
        .read(Fields.required(identity, "identity"))
        .orElseThrow(IdentityRoutes::invalid);
  }

  private Answer signIn(Call call) {
    IdentitySignIn body = call.body(IdentitySignIn.class);
    DeviceId device = Fields.deviceOrNull(body.deviceId());
    OutsideAccount account = account(body.identity());
    Link link = identities.find(account).orElseThrow(() -> Problem.notFound("account"));
    if (!identities.spend(Fields.required(body.identity(), "identity"))) {
      throw invalid();
    }
    return Answer.ok(AuthRoutes.Session.of(enter(call, link, account, device)));
  }

  private Grant enter(Call call, Link link, OutsideAccount account, @Nullable DeviceId device) {
    UserId user = link.user().userId();
    Grant grant =
        identities
            .signIn(user, AuthRoutes.origin(call, device))
            .orElseThrow(
                () -> Problem.of(Code.DEACTIVATED, "an administrator has closed this account"));
    Actor by = new Actor(null, account.provider(), call.clientAddress());
    Given given = groups.apply(user, account.groups(), link.given(), by);
    identities.used(link, account, given);
    return grant;
  }

  private Answer register(Call call) {
    NewAccount body = call.body(NewAccount.class);
    String username = Fields.newUsername(body.username());
    String displayName =
        body.displayName() == null ? username : Fields.displayName(body.displayName());
    DeviceId device = Fields.deviceOrNull(body.deviceId());
    OutsideAccount account = account(body.identity());
    limits.registrationAs(username, call);
    Admission admission = Admission.of(rules.now(), body.invite(), account.email());
    return switch (identities.register(
        new AccountName(username, displayName),
        account,
        AuthRoutes.origin(call, device),
        admission)) {
      case SignUp.Created(UserId user, List<RoomId> rooms) -> {
        Grant grant = enter(call, identities.find(account).orElseThrow(), account, device);
        AccountLog.newAccount(call, username, grant.user().admin());
        arrivals.tell(user, rooms);
        yield Answer.created(AuthRoutes.Session.of(grant));
      }
      case SignUp.NameTaken() -> throw RegistrationRoutes.nameTaken();
      case SignUp.IdentityTaken() -> throw taken();
      case SignUp.NotAdmitted() -> throw RegistrationRoutes.notAdmitted(admission);
    };
  }

  private static Problem taken() {
    return Problem.of(Code.IDENTITY_TAKEN, "it opens another account here already");
  }

  private Answer list(Call call) {
    return Answer.ok(
        new IdentityList(identities.of(call.userId()).stream().map(this::view).toList()));
  }

  private IdentityView view(Identity identity) {
    Optional<OpenIdProvider> provider = providers.find(identity.provider());
    return new IdentityView(
        Long.toString(identity.id()),
        identity.provider(),
        provider.map(OpenIdProvider::name).orElse(identity.provider()),
        identity.label(),
        identity.createdAt(),
        identity.lastUsedAt());
  }

  private Answer link(Call call) {
    String identity = Fields.required(call.body(Linking.class).identity(), "identity");
    OutsideAccount account = account(identity);
    proof.require(call);
    return switch (identities.link(call.userId(), account, call.actor())) {
      case DONE -> Answer.done();
      case TAKEN -> throw taken();
      case TOO_MANY -> throw Problem.invalid("more accounts elsewhere than anybody needs");
    };
  }

  private Answer unlink(Call call) {
    return switch (identities.unlink(call.userId(), call.idInPath("identity_id"), call.actor())) {
      case DONE -> Answer.done();
      case UNKNOWN -> throw Problem.notFound("identity");
      case ONLY_WAY ->
          throw Problem.of(Code.ONLY_WAY_IN, "choose a password first, or nobody could sign in");
    };
  }
}
