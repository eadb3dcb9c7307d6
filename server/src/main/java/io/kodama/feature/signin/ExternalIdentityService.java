package io.kodama.feature.signin;

import io.kodama.core.auth.AccessTokens;
import io.kodama.core.auth.AccountName;
import io.kodama.core.auth.SignInOrigin;
import io.kodama.core.auth.SignInTickets;
import io.kodama.core.auth.SignInTickets.Purpose;
import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.user.Authentication;
import io.kodama.core.user.ProviderLogoutStore;
import io.kodama.core.user.TokenStore;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.feature.signin.RegistrationGrant.Outcome;
import io.kodama.feature.signin.oidc.AccountMatchStore;
import io.kodama.feature.signin.oidc.ExternalIdentity;
import io.kodama.feature.signin.oidc.ExternalIdentityStore;
import io.kodama.feature.signin.oidc.ExternalIdentityStore.Identity;
import io.kodama.feature.signin.oidc.ExternalIdentityStore.Link;
import io.kodama.feature.signin.oidc.ExternalIdentityStore.LinkResult;
import io.kodama.feature.signin.oidc.ExternalIdentityStore.NewIdentity;
import io.kodama.feature.signin.oidc.ExternalIdentityStore.PendingLink;
import io.kodama.feature.signin.oidc.ExternalIdentityStore.UnlinkResult;
import io.kodama.feature.signin.oidc.OpenIdProvider;
import io.kodama.feature.signin.oidc.OpenIdProviders;
import io.kodama.feature.signin.oidc.ProviderSession;
import io.kodama.feature.signin.oidc.ScimLinkStore;
import io.kodama.feature.signin.policy.SignInRules;
import io.kodama.feature.signin.session.SessionService;
import io.kodama.feature.signin.session.SessionTokens;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Signs users in with external identities. An identity is linked to an account only by a user who
 * is signed in to both, by an administrator, or by registering a new account. A matching email
 * address suffices only with {@code link-by}, or for an account that SCIM manages. Thread-safe and
 * blocking; call only on virtual threads.
 */
final class ExternalIdentityService {

  private final ExternalIdentityStore store;
  private final ScimLinkStore scimLinks;
  private final AccountMatchStore matches;
  private final ProviderLogoutStore logouts;
  private final TokenStore tokens;
  private final SignInRules rules;
  private final OpenIdProviders providers;
  private final RegistrationStore registrations;
  private final SessionService sessions;
  private final SignInTickets tickets;
  private final LongSupplier ids;
  private final InstantSource clock;

  ExternalIdentityService(
      ChatDatabase database,
      AccessTokens accessTokens,
      SessionService sessions,
      SignInRules rules,
      OpenIdProviders providers,
      LongSupplier ids,
      InstantSource clock) {
    this.store = new ExternalIdentityStore(database);
    this.scimLinks = new ScimLinkStore(database);
    this.matches = new AccountMatchStore(database);
    this.logouts = new ProviderLogoutStore(database);
    this.registrations = new RegistrationStore(database);
    this.tokens = new TokenStore(database);
    this.rules = rules;
    this.providers = providers;
    this.sessions = sessions;
    this.tickets = accessTokens.tickets(tokens);
    this.ids = ids;
    this.clock = clock;
  }

  /** Starts single sign-on, with the sign-in policy's limit on the age of an authentication. */
  OpenIdProvider.AuthorizationRedirect startAuthorization(
      OpenIdProvider provider, String redirectUri, boolean fresh) throws IOException {
    return provider.startAuthorization(redirectUri, fresh, rules.policy().maxSessionAge());
  }

  /**
   * Issues a ticket that proves an external identity for a few minutes.
   *
   * @param owner the user that the identity is linked to; null if there is none yet
   */
  String issueTicket(ExternalIdentity external, @Nullable UserId owner) {
    Map<String, Object> claims = IdentityClaims.write(external, owner != null);
    return owner == null
        ? tickets.issue(Purpose.IDENTITY, claims)
        : tickets.issue(Purpose.IDENTITY, claims, owner);
  }

  /** Returns the identity in a ticket, or empty if the ticket is invalid. */
  Optional<ExternalIdentity> readTicket(String ticket) {
    return tickets
        .read(Purpose.IDENTITY, ticket)
        .map(claims -> IdentityClaims.read(claims, clock.instant()))
        .filter(this::isCurrent);
  }

  /**
   * Returns false after a back-channel logout, the maximum session age or the removal of the
   * provider.
   */
  boolean isCurrent(ExternalIdentity external) {
    ProviderSession session = external.session();
    return providers.find(external.provider()).isPresent()
        && !rules.policy().isExpired(external.authentication(), clock.instant())
        && !logouts.hasEnded(
            external.provider(), external.subject(), session.id(), session.requestedAt());
  }

  /** Consumes a ticket if it proves that the user has just authenticated at a provider. */
  boolean consumeFreshTicket(UserId user, String ticket) {
    return readTicket(ticket)
            .filter(external -> external.session().fresh())
            .flatMap(external -> store.find(external.issuer(), external.subject()))
            .filter(link -> link.user().userId().equals(user))
            .isPresent()
        && tickets.consume(ticket);
  }

  Set<Authentication.Method> usableMethods(UserId user) {
    List<String> configured = providers.all().stream().map(OpenIdProvider::id).toList();
    return rules
        .findAccount(user)
        .map(account -> account.usableMethods(rules.policy(), configured))
        .orElse(Set.of());
  }

  /** Consumes a ticket. Returns false if it was already used. */
  boolean consumeTicket(String ticket) {
    return tickets.consume(ticket);
  }

  /**
   * Finds the linked account. A pending link that an administrator created for the subject or email
   * address is completed now, or else an automatic link is created. An address matches only if the
   * identity provider has verified it.
   */
  Optional<Link> find(ExternalIdentity external) {
    Optional<Link> link =
        store
            .find(external.issuer(), external.subject())
            .or(
                () ->
                    store.claimPendingLink(
                        toNewIdentity(external),
                        new Actor(null, external.provider(), ""),
                        clock.instant()));
    ExternalIdentity.ScimKey key = external.scimKey();
    return key != null && scimLinks.link(toNewIdentity(external), key, clock.instant())
        ? store.find(external.issuer(), external.subject())
        : link.or(() -> linkByEmail(external));
  }

  private Optional<Link> linkByEmail(ExternalIdentity external) {
    return providers
        .find(external.provider())
        .flatMap(
            provider ->
                matches.linkByEmail(toNewIdentity(external), provider.config(), clock.instant()));
  }

  /** Returns whether an account has the identity's verified address. */
  boolean hasAccount(ExternalIdentity external) {
    return matches.hasAccount(external.email());
  }

  /**
   * Creates a pending link, which the first sign-in with this subject or email address completes.
   */
  LinkResult createPendingLink(
      UserId user, String provider, @Nullable String subject, @Nullable String email, Actor actor) {
    Instant now = clock.instant();
    PendingLink pendingLink = new PendingLink(ids.getAsLong(), provider, subject, email, now);
    return store.addPendingLink(user, pendingLink, actor, now);
  }

  List<PendingLink> listPendingLinks(UserId user) {
    return store.listPendingLinks(user);
  }

  /**
   * Starts a session. Returns empty if the user is deactivated or the identity is no longer
   * current.
   */
  Optional<SessionTokens> signIn(UserId user, ExternalIdentity external, SignInOrigin origin) {
    // In this order, an administrator's concurrent unlinking either is seen or outdates the epoch.
    long epoch = tokens.getEpoch(user);
    return store
        .find(external.issuer(), external.subject())
        .filter(link -> link.user().userId().equals(user))
        .flatMap(
            _ ->
                sessions.start(
                    user,
                    origin,
                    external.authentication(),
                    epoch,
                    external.session().requestedAt()));
  }

  /**
   * Records a sign-in with the identity.
   *
   * @param gaveAdmin whether a group has made the user an administrator
   */
  void recordSignIn(Link link, ExternalIdentity external, boolean gaveAdmin) {
    store.recordUse(link.id(), external.label(), gaveAdmin, clock.instant());
  }

  /**
   * Creates an account that is linked to the identity. The sign-in policy can admit a user who has
   * no invitation.
   */
  RegistrationResult register(
      AccountName profile,
      ExternalIdentity external,
      SignInOrigin origin,
      RegistrationGrant registrationGrant) {
    if (hasAccount(external) && store.find(external.issuer(), external.subject()).isEmpty()) {
      return new RegistrationResult.AccountExists();
    }
    Instant now = clock.instant();
    UserId id = new UserId(ids.getAsLong());
    NewUser user = new NewUser(id, profile.username(), profile.displayName(), null, now);
    boolean admitted =
        rules.policy().ssoRegistration()
            && !(registrationGrant instanceof RegistrationGrant.Invited);
    return switch (registrations.create(
        user,
        toNewIdentity(external),
        null,
        admitted ? new RegistrationGrant.Open() : registrationGrant,
        new Actor(id, null, origin.network()))) {
      case Outcome.Created(_, List<RoomId> rooms) -> new RegistrationResult.Created(id, rooms);
      case Outcome.AccountExists() -> new RegistrationResult.AccountExists();
      case Outcome.NameTaken() -> new RegistrationResult.UsernameTaken();
      case Outcome.IdentityTaken() -> new RegistrationResult.IdentityTaken();
      case Outcome.NotAllowed() -> new RegistrationResult.NotAdmitted();
    };
  }

  /** Links the identity to a user. */
  LinkResult link(UserId user, ExternalIdentity external, Actor actor) {
    return store.link(user, toNewIdentity(external), actor, clock.instant());
  }

  private NewIdentity toNewIdentity(ExternalIdentity external) {
    return new NewIdentity(
        ids.getAsLong(),
        external.issuer(),
        external.subject(),
        external.provider(),
        external.label(),
        external.email());
  }

  List<Identity> list(UserId user) {
    return store.list(user);
  }

  UnlinkResult unlink(UserId user, long id, Actor actor) {
    return store.unlink(
        user,
        id,
        connection -> {
          if (user.equals(actor.userId())) {
            rules.requireRemainingIdentity(
                connection, user, provider -> providers.find(provider).isPresent());
          }
          return true;
        },
        actor,
        clock.instant());
  }

  /** The result of {@link #register}. A created user can then sign in. */
  sealed interface RegistrationResult {

    /**
     * @param rooms the rooms joined through the invitation
     */
    record Created(UserId userId, List<RoomId> rooms) implements RegistrationResult {}

    record UsernameTaken() implements RegistrationResult {}

    /** The identity is linked to another account. */
    record IdentityTaken() implements RegistrationResult {}

    /** The verified address belongs to an account. */
    record AccountExists() implements RegistrationResult {}

    /** The registration grant is invalid or has expired. */
    record NotAdmitted() implements RegistrationResult {}
  }
}
