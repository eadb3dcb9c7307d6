package io.kodama.core.rest;

import io.kodama.core.auth.AccessTokens;
import io.kodama.core.auth.AccessTokens.Verified;
import io.kodama.core.auth.ApiKeyService;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.store.AccountStatus;
import io.kodama.core.store.Credential;
import io.kodama.core.store.Credential.Holder;
import io.kodama.core.store.Right;
import io.kodama.core.user.ExternalIdStore;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Authenticates callers and checks their permissions. Thread-safe; may block on the database. */
public record RequestAuthenticator(
    AccessTokens tokens, ApiKeyService apiKeys, UserStore users, ExternalIdStore externalIds) {

  /** The header that identifies the user on whose behalf an application acts. */
  private static final String ON_BEHALF_OF_HEADER = "Kodama-User";

  private static final String SCHEME = "Bearer ";

  /**
   * Authenticates the caller and checks the endpoint's permission.
   *
   * @throws ApiException 401 without a valid credential, 403 without the permission
   */
  public Caller authenticate(ApiRequest.Headers headers, Permission permission) {
    String token = bearerToken(headers.get("Authorization"));
    Optional<Caller.Application> key = findApplication(token);
    key.ifPresent(found -> require(permission, found.rights(), "The API key " + found.keyName()));
    return switch (permission.callers()) {
      case ANYONE -> key.isPresent() ? key.get() : Caller.ANONYMOUS;
      case USERS, USERS_AND_BOTS ->
          key.isPresent()
              ? onBehalfOf(key.get(), headers.get(ON_BEHALF_OF_HEADER), permission)
              : authenticateUser(token, permission);
      case ADMINISTRATORS ->
          key.isPresent() ? key.get() : authenticateAdministrator(token, permission);
    };
  }

  /**
   * Rejects a user manager who acts on an administrator, a user manager or a bot. The {@code
   * :user_id} of a path is already checked.
   */
  public void requireManageable(Caller caller, Collection<UserId> accounts) {
    if (!caller.isAdministrator()
        && users.findStatuses(accounts).stream()
            .anyMatch(account -> account.admin() || account.userManager() || account.bot())) {
      throw ApiException.notAllowed(
          "Only an administrator can manage administrators, user managers and bots.");
    }
  }

  /** Applies {@link #requireManageable} to the user in the endpoint's path. */
  Endpoint guardAccount(Endpoint endpoint) {
    if (!endpoint.permission().acceptsUserManagers() || !endpoint.path().contains(":user_id")) {
      return endpoint;
    }
    return endpoint.checking(
        request -> requireManageable(request.caller(), List.of(request.userInPath())));
  }

  ExternalIdResolver resolver() {
    return new ExternalIdResolver(externalIds);
  }

  /** Whether the credential in a signed link is still valid and may read. */
  public boolean mayRead(Credential link) {
    Holder owner = link.owner();
    return !tokens.isRevoked(link)
        && (owner == null || tokens.stillHasRight(owner.userId(), Right.READ));
  }

  /** Whether the credential in a signed link is still that of an administrator or an API key. */
  public boolean mayAdminister(Credential link) {
    Holder owner = link.owner();
    return !tokens.isRevoked(link)
        && (owner == null || users.find(owner.userId()).filter(User::admin).isPresent());
  }

  private static void require(Permission permission, Set<Right> rights, String holder) {
    for (Right right : Right.values()) {
      if (permission.rights().contains(right) && !rights.contains(right)) {
        throw ApiException.notAllowed(
            "%s does not have the %s right."
                .formatted(holder, right.name().toLowerCase(Locale.ROOT)));
      }
    }
  }

  private static void requireOfBot(Permission permission, Set<Right> rights) {
    if (permission.callers() != Permission.Callers.USERS_AND_BOTS) {
      throw ApiException.notAllowed("Bots cannot call this operation.");
    }
    require(permission, rights, "This bot");
  }

  /** The user that an API key acts for, without administrator rights. */
  private Caller onBehalfOf(Caller.Application key, @Nullable String id, Permission permission) {
    if (id == null) {
      throw ApiException.notAllowed(
          "This operation requires a user. With an API key, send the user's ID in "
              + ON_BEHALF_OF_HEADER
              + ".");
    }
    UserId userId =
        UserId.parse(resolver().resolveUser(ON_BEHALF_OF_HEADER, id))
            .orElseThrow(
                () -> ApiException.invalid(ON_BEHALF_OF_HEADER + " is not a valid user ID"));
    AccountStatus user =
        users.findStatuses(List.of(userId)).stream()
            .filter(found -> !found.deactivated())
            .findAny()
            .orElseThrow(
                () ->
                    ApiException.invalid(ON_BEHALF_OF_HEADER + " is not the ID of an active user"));
    if (user.bot()) {
      requireOfBot(permission, user.rights());
    }
    Credential credential = key.credential().withOwner(new Holder(userId, user.epoch(), 0));
    return new Caller.Person(
        userId,
        null,
        false,
        false,
        key.mayRead() && user.rights().contains(Right.READ),
        credential,
        null,
        key);
  }

  private Caller authenticateAdministrator(@Nullable String token, Permission permission) {
    Caller.Person person = authenticateUser(token, permission);
    if (!(permission.acceptsUserManagers() ? person.managesUsers() : person.admin())) {
      throw ApiException.notAllowed("This operation requires an administrator.");
    }
    return person;
  }

  private Caller.Person authenticateUser(@Nullable String token, Permission permission) {
    if (token == null) {
      throw unauthenticated();
    }
    return switch (tokens.verify(token)) {
      case Verified.Valid valid -> {
        if (valid.botRights() != null) {
          requireOfBot(permission, valid.botRights());
        }
        Credential credential = valid.credential();
        Instant expiresAt = credential.sessionId() == 0 ? valid.expiresAt() : null;
        yield new Caller.Person(
            valid.userId(),
            valid.deviceId(),
            valid.admin(),
            tokens.isUserManager(valid.userId()),
            valid.hasRight(Right.READ),
            credential,
            expiresAt,
            null);
      }
      case Verified.Invalid(AccessTokens.Reason reason) ->
          throw switch (reason) {
            case EXPIRED -> ApiException.of(Code.TOKEN_EXPIRED, "The access token has expired.");
            case MALFORMED, BAD_SIGNATURE, REVOKED -> unauthenticated();
          };
    };
  }

  /**
   * Looks the token up as an API key. An operator-defined key can have any format, even that of an
   * access token.
   */
  private Optional<Caller.Application> findApplication(@Nullable String token) {
    return token == null
        ? Optional.empty()
        : apiKeys
            .verify(token)
            .map(
                holder ->
                    new Caller.Application(
                        holder.name(), holder.rights(), Credential.ofApiKey(holder.id())));
  }

  public static @Nullable String bearerToken(@Nullable String authorization) {
    return authorization != null && authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
        ? authorization.substring(SCHEME.length()).strip()
        : null;
  }

  static ApiException unauthenticated() {
    return ApiException.of(
        Code.UNAUTHENTICATED, "Send a valid access token in the Authorization: Bearer header.");
  }
}
