package io.kodama.feature.signin;

import io.kodama.core.auth.AccessTokens;
import io.kodama.core.auth.AccountName;
import io.kodama.core.auth.Origin;
import io.kodama.core.auth.Tickets;
import io.kodama.core.auth.Tickets.Purpose;
import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.core.user.TokenStore;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.feature.signin.Admission.Outcome;
import io.kodama.feature.signin.oidc.IdentityStore;
import io.kodama.feature.signin.oidc.IdentityStore.Expected;
import io.kodama.feature.signin.oidc.IdentityStore.Given;
import io.kodama.feature.signin.oidc.IdentityStore.Identity;
import io.kodama.feature.signin.oidc.IdentityStore.Link;
import io.kodama.feature.signin.oidc.IdentityStore.Linked;
import io.kodama.feature.signin.oidc.IdentityStore.NewIdentity;
import io.kodama.feature.signin.oidc.IdentityStore.Unlinked;
import io.kodama.feature.signin.oidc.OutsideAccount;
import io.kodama.feature.signin.oidc.OutsideAccount.Groups;
import io.kodama.feature.signin.session.Grant;
import io.kodama.feature.signin.session.SignIns;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.config.AuthConfig;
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
 * email address is never sufficient. Thread-safe and blocking; call only on virtual threads.
 */
public final class Identities {

  private static final String PROVIDER = "provider";
  private static final String ISSUER = "issuer";
  private static final String SUBJECT = "subject";
  private static final String LABEL = "label";
  private static final String EMAIL = "email";
  private static final String ROOMS = "rooms";
  private static final String ADMIN = "admin";

  private final IdentityStore store;
  private final UserStore users;
  private final RegistrationStore registrations;
  private final SignIns signIns;
  private final Tickets tickets;
  private final LongSupplier ids;
  private final InstantSource clock;

  public Identities(
      PostgresDatabase database,
      AccessTokens accessTokens,
      AuthConfig config,
      LongSupplier ids,
      InstantSource clock) {
    this.store = new IdentityStore(database);
    this.registrations = new RegistrationStore(database);
    TokenStore tokens = new TokenStore(database);
    this.users = new UserStore(database);
    this.signIns = new SignIns(users, tokens, accessTokens, config, ids, clock);
    this.tickets = accessTokens.tickets(tokens);
    this.ids = ids;
    this.clock = clock;
  }

  /**
   * Issues a ticket that proves an external identity for a few minutes.
   *
   * @param owner the user that the identity is linked to; null if there is none yet
   */
  public String ticket(OutsideAccount account, @Nullable UserId owner) {
    Map<String, Object> claims = new HashMap<>();
    claims.put(PROVIDER, account.provider());
    claims.put(ISSUER, account.issuer());
    claims.put(SUBJECT, account.subject());
    claims.put(LABEL, account.label());
    claims.put(EMAIL, account.email());
    Groups groups = account.groups();
    if (groups != null) {
      claims.put(ROOMS, groups.rooms().stream().map(RoomId::toString).toList());
      claims.put(ADMIN, groups.admin());
    }
    return owner == null
        ? tickets.issue(Purpose.IDENTITY, claims)
        : tickets.issue(Purpose.IDENTITY, claims, owner);
  }

  /** Returns the identity in a ticket, or empty if the ticket is invalid. */
  public Optional<OutsideAccount> read(String ticket) {
    return tickets
        .read(Purpose.IDENTITY, ticket)
        .map(
            claims ->
                new OutsideAccount(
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
                            Boolean.TRUE.equals(claims.get(ADMIN)))
                        : null));
  }

  /** Consumes a ticket. Returns false if it was already used. */
  public boolean spend(String ticket) {
    return tickets.spend(ticket);
  }

  /**
   * Finds the linked account. A pending link that an administrator created for the subject or email
   * address is completed now. An address matches only if the identity provider has verified it.
   */
  public Optional<Link> find(OutsideAccount account) {
    return store
        .find(account.issuer(), account.subject())
        .or(
            () ->
                store.meet(
                    identity(account), new Actor(null, account.provider(), ""), clock.instant()));
  }

  /**
   * Creates a pending link, which the first sign-in with this subject or email address completes.
   */
  public Linked expect(
      UserId user, String provider, @Nullable String subject, @Nullable String email, Actor by) {
    Instant now = clock.instant();
    Expected expected = new Expected(ids.getAsLong(), provider, subject, email, now);
    return store.expect(user, expected, by, now);
  }

  public List<Expected> expectedFor(UserId user) {
    return store.expectedFor(user);
  }

  /** Starts a session. Returns empty if the user is deactivated. */
  public Optional<Grant> signIn(UserId user, Origin origin) {
    return users.find(user).flatMap(found -> signIns.begin(found, origin));
  }

  /**
   * Records a sign-in with the identity.
   *
   * @param given the access granted through groups, including by this sign-in
   */
  public void used(Link link, OutsideAccount account, Given given) {
    store.used(link.id(), account.label(), given, clock.instant());
  }

  /** Creates an account that is linked to the identity. */
  public SignUp register(
      AccountName profile, OutsideAccount account, Origin origin, Admission admission) {
    Instant now = clock.instant();
    UserId id = new UserId(ids.getAsLong());
    NewUser user = new NewUser(id, profile.username(), profile.displayName(), null, now);
    return switch (registrations.create(
        user, identity(account), null, admission, new Actor(id, null, origin.network()))) {
      case Outcome.Created(_, List<RoomId> rooms) -> new SignUp.Created(id, rooms);
      case Outcome.NameTaken() -> new SignUp.NameTaken();
      case Outcome.IdentityTaken() -> new SignUp.IdentityTaken();
      case Outcome.NotAdmitted() -> new SignUp.NotAdmitted();
    };
  }

  /** Links the identity to a user. */
  public Linked link(UserId user, OutsideAccount account, Actor by) {
    return store.link(user, identity(account), by, clock.instant());
  }

  private NewIdentity identity(OutsideAccount account) {
    return new NewIdentity(
        ids.getAsLong(),
        account.issuer(),
        account.subject(),
        account.provider(),
        account.label(),
        account.email());
  }

  public List<Identity> of(UserId user) {
    return store.of(user);
  }

  public Unlinked unlink(UserId user, long id, Actor by) {
    return store.unlink(user, id, by, clock.instant());
  }

  /** The result of {@link #register}. A created user can then sign in. */
  public sealed interface SignUp {

    /**
     * @param rooms the rooms joined through the invitation
     */
    record Created(UserId userId, List<RoomId> rooms) implements SignUp {}

    record NameTaken() implements SignUp {}

    /** The identity is linked to another account. */
    record IdentityTaken() implements SignUp {}

    /** The registration grant is invalid or has expired. */
    record NotAdmitted() implements SignUp {}
  }
}
