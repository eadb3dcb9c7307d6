package io.kodama.feature.signin;

import io.kodama.core.auth.AccessTokens;
import io.kodama.core.auth.AccountName;
import io.kodama.core.auth.SignInOrigin;
import io.kodama.core.auth.SignInTickets;
import io.kodama.core.auth.SignInTickets.Purpose;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.user.Authentication;
import io.kodama.core.user.TokenStore;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.feature.signin.RegistrationGrant.Outcome;
import io.kodama.feature.signin.oidc.ExternalIdentity;
import io.kodama.feature.signin.oidc.ExternalIdentity.Groups;
import io.kodama.feature.signin.oidc.ExternalIdentityStore;
import io.kodama.feature.signin.oidc.ExternalIdentityStore.Identity;
import io.kodama.feature.signin.oidc.ExternalIdentityStore.Link;
import io.kodama.feature.signin.oidc.ExternalIdentityStore.LinkResult;
import io.kodama.feature.signin.oidc.ExternalIdentityStore.NewIdentity;
import io.kodama.feature.signin.oidc.ExternalIdentityStore.PendingLink;
import io.kodama.feature.signin.oidc.ExternalIdentityStore.UnlinkResult;
import io.kodama.feature.signin.oidc.OpenIdProviders;
import io.kodama.feature.signin.oidc.ScimLinkStore;
import io.kodama.feature.signin.policy.SignInRules;
import io.kodama.feature.signin.session.SessionService;
import io.kodama.feature.signin.session.SessionTokens;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Signs users in with external identities. An identity is linked to an account only by a user who
 * is signed in to both, by an administrator, or by registering a new account. A matching name or
 * email address is never sufficient, except for accounts that SCIM manages. Thread-safe and
 * blocking; call only on virtual threads.
 */
final class ExternalIdentityService {

  private static final String PROVIDER = "provider";
  private static final String ISSUER = "issuer";
  private static final String SUBJECT = "subject";
  private static final String SESSION = "provider_sid";
  private static final String LABEL = "label";
  private static final String EMAIL = "email";
  private static final String ROOMS = "rooms";
  private static final String ADMIN = "admin";
  private static final String GROUPS = "groups";

  /** Keeps a ticket below its size limit. A longer list is applied at the next sign-in. */
  private static final int MAX_GROUPS_BYTES = 8_000;

  private final ExternalIdentityStore store;
  private final ScimLinkStore scimLinks;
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
    this.registrations = new RegistrationStore(database);
    TokenStore tokens = new TokenStore(database);
    this.rules = rules;
    this.providers = providers;
    this.sessions = sessions;
    this.tickets = accessTokens.tickets(tokens);
    this.ids = ids;
    this.clock = clock;
  }

  /**
   * Issues a ticket that proves an external identity for a few minutes.
   *
   * @param owner the user that the identity is linked to; null if there is none yet
   */
  String issueTicket(ExternalIdentity external, @Nullable UserId owner) {
    Map<String, Object> claims = new HashMap<>();
    claims.put(PROVIDER, external.provider());
    claims.put(ISSUER, external.issuer());
    claims.put(SUBJECT, external.subject());
    claims.put(LABEL, external.label());
    claims.put(EMAIL, external.email());
    Groups groups = external.groups();
    if (groups != null) {
      claims.put(ROOMS, groups.rooms().stream().map(RoomId::toString).toList());
      claims.put(ADMIN, groups.admin());
      // The groups of a linked user are stored before the ticket is issued.
      List<String> names = groups.names();
      if (owner == null && names != null && ApiJson.write(names).length <= MAX_GROUPS_BYTES) {
        claims.put(GROUPS, names);
      }
    }
    if (external.sessionId() != null) {
      claims.put(SESSION, external.sessionId());
    }
    return owner == null
        ? tickets.issue(Purpose.IDENTITY, claims)
        : tickets.issue(Purpose.IDENTITY, claims, owner);
  }

  /** Returns the identity in a ticket, or empty if the ticket is invalid. */
  Optional<ExternalIdentity> readTicket(String ticket) {
    return tickets
        .read(Purpose.IDENTITY, ticket)
        .map(
            claims ->
                new ExternalIdentity(
                    String.valueOf(claims.get(PROVIDER)),
                    String.valueOf(claims.get(ISSUER)),
                    String.valueOf(claims.get(SUBJECT)),
                    String.valueOf(claims.get(LABEL)),
                    "",
                    "",
                    claims.get(EMAIL) instanceof String email ? email : null,
                    claims.get(ROOMS) instanceof List<?> rooms
                        ? new Groups(
                            rooms.stream()
                                .flatMap(room -> RoomId.parse(String.valueOf(room)).stream())
                                .toList(),
                            Boolean.TRUE.equals(claims.get(ADMIN)),
                            claims.get(GROUPS) instanceof List<?> names
                                ? names.stream().map(String::valueOf).toList()
                                : null)
                        : null,
                    null,
                    claims.get(SESSION) instanceof String sid ? sid : null));
  }

  /** Consumes a ticket. Returns false if it was already used. */
  boolean consumeTicket(String ticket) {
    return tickets.consume(ticket);
  }

  /**
   * Finds the linked account. A pending link that an administrator created for the subject or email
   * address is completed now. An address matches only if the identity provider has verified it.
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
        : link;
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

  /** Starts a session. Returns empty if the user is deactivated. */
  Optional<SessionTokens> signIn(UserId user, ExternalIdentity external, SignInOrigin origin) {
    return sessions.start(
        user,
        origin,
        Authentication.singleSignOn(external.provider(), external.sessionId(), clock.instant()));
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

    /** The registration grant is invalid or has expired. */
    record NotAdmitted() implements RegistrationResult {}
  }
}
