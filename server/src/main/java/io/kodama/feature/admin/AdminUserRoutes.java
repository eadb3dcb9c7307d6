package io.kodama.feature.admin;

import static io.kodama.core.rest.Permission.ACCOUNTS_MANAGE;
import static io.kodama.core.rest.Permission.ACCOUNTS_READ;
import static io.kodama.core.rest.Permission.ADMIN_MANAGE;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.api.ApplicationFieldsView;
import io.kodama.core.api.MembershipPublisher;
import io.kodama.core.audit.Action;
import io.kodama.core.presence.Presence;
import io.kodama.core.presence.Presence.Status;
import io.kodama.core.protocol.ApplicationData;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Caller;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.PublicUrls;
import io.kodama.core.rest.ReadOnlyFields;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.rest.TimedWaits;
import io.kodama.core.store.Actor;
import io.kodama.core.store.ProfileField;
import io.kodama.core.user.ApplicationUserStore;
import io.kodama.core.user.ApplicationUserStore.DataChange;
import io.kodama.core.user.DeactivationSource;
import io.kodama.core.user.ExternalIdStore;
import io.kodama.core.user.StatusChange;
import io.kodama.feature.email.EmailOutbox;
import io.kodama.feature.email.EmailOutbox.Recipient;
import io.kodama.feature.signin.password.PasswordResetCodes;
import io.kodama.feature.users.ProfileFields;
import io.kodama.feature.users.UserAdminService;
import io.kodama.feature.users.UserAdminStore;
import io.kodama.feature.users.UserAdminStore.Update;
import io.kodama.feature.users.UserAdminStore.UpdateResult;
import io.kodama.feature.users.UserAdminStore.UserDetails;
import io.kodama.feature.users.UserErasure.DeleteResult;
import io.kodama.feature.users.UserErasure.Departure;
import io.kodama.feature.users.UserSearchStore;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets administrators list, update and delete users and reset their passwords. */
public record AdminUserRoutes(
    UserAdminService userService,
    ApplicationUserStore applicationUsers,
    PasswordResetCodes resets,
    Supplier<Optional<EmailOutbox>> emailOutbox,
    Presence presence,
    MembershipPublisher membershipPublisher,
    PublicUrls links,
    InstantSource clock)
    implements Routes {

  /** An address or a username leads into the account, and the other fields extend its rights. */
  private static final Set<String> USER_MANAGER_FIELDS =
      Set.of("displayName", "jobTitle", "department", "phone", "deactivated", "expiresAt");

  private static final Duration PRESENCE_TIMEOUT = Duration.ofSeconds(2);

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/admin/users", ACCOUNTS_READ, this::list),
        Endpoint.of("PATCH", "/admin/users/:user_id", ACCOUNTS_MANAGE, this::update)
            .readOnly(readOnlyFields())
            .audited(
                Action.USER_CHANGED,
                Action.USER_DEACTIVATED,
                Action.USER_REACTIVATED,
                Action.ADMIN_NAMED,
                Action.ADMIN_ENDED,
                Action.USER_MANAGER_GRANTED,
                Action.USER_MANAGER_REVOKED,
                Action.MEMBER_ROLE_CHANGED),
        Endpoint.of("DELETE", "/admin/users/:user_id", ADMIN_MANAGE, this::delete)
            .audited(Action.USER_REMOVED, Action.MEMBER_REMOVED, Action.MEMBER_ROLE_CHANGED),
        Endpoint.of("POST", "/admin/users/:user_id/reset", ADMIN_MANAGE, this::resetPassword)
            .audited(Action.RESET_MADE));
  }

  private ReadOnlyFields readOnlyFields() {
    return ReadOnlyFields.inUpdate(
            "user_id created_at bot password external_id managed source two_factor")
        .changing("last_seen deactivated_by")
        .instead("password", "PUT /auth/password or a password reset link")
        .readWith(this::get);
  }

  public record UpdateUserRequest(
      @Nullable String username,
      @Nullable String displayName,
      @Nullable String email,
      @Nullable Boolean admin,
      @Nullable Boolean deactivated,
      @Nullable Boolean guest,
      @Nullable String expiresAt,
      @Nullable Boolean userManager,
      @Nullable String jobTitle,
      @Nullable String department,
      @Nullable String phone,
      @Nullable JsonNode data) {

    Update toChange(DeactivationSource party) {
      return new Update(
          Optional.ofNullable(displayName).map(RequestFields::displayName),
          Optional.ofNullable(email).map(RequestFields::email),
          Optional.ofNullable(admin),
          Optional.ofNullable(deactivated).map(value -> new StatusChange(party, value)),
          Optional.ofNullable(guest),
          Optional.ofNullable(expiresAt)
              .map(
                  text ->
                      new UserAdminStore.Expiry(RequestFields.optionalTime(text, "expires_at"))),
          Optional.ofNullable(userManager),
          ProfileFields.details(jobTitle, department, phone));
    }
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record AdminUserView(
      UserId userId,
      String username,
      String displayName,
      @Nullable String email,
      boolean admin,
      boolean deactivated,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> deactivatedBy,
      boolean twoFactor,
      String source,
      @Nullable Instant lastSeen,
      Instant createdAt,
      @Nullable Boolean bot,
      @Nullable Boolean guest,
      @Nullable Instant expiresAt,
      @Nullable Boolean userManager,
      @Nullable String jobTitle,
      @Nullable String department,
      @Nullable String phone,
      @Nullable Boolean managed,
      @JsonUnwrapped @Nullable ApplicationFieldsView application) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Page(List<AdminUserView> users, @Nullable String nextCursor, @Nullable Long total) {}

  /**
   * @param sentTo the address to which a separate reset link was emailed
   */
  record PasswordResetResponse(
      String code,
      String url,
      Instant expiresAt,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String sentTo) {}

  private ApiResponse list(ApiRequest request) {
    String externalId = request.queryLookup("external_id");
    if (externalId != null) {
      UserAdminStore store = userService.store();
      Optional<UserId> id = new ExternalIdStore(store.database()).findUser(externalId);
      List<UserDetails> user = store.find(id.stream().toList());
      return ApiResponse.ok(new Page(views(user), null, (long) user.size()));
    }
    UserSearchStore.Result found =
        userService.search(
            UserSearchParameters.parse(request),
            request.queryText("cursor"),
            request.limit(200, 50));
    return ApiResponse.ok(new Page(views(found.users()), found.nextCursor(), found.total()));
  }

  private ApiResponse get(ApiRequest request) {
    UserDetails user =
        userService
            .store()
            .find(request.userInPath())
            .orElseThrow(() -> ApiException.notFound("user"));
    return ApiResponse.ok(views(List.of(user)).getFirst());
  }

  private ApiResponse update(ApiRequest request) {
    UpdateUserRequest body = request.body(UpdateUserRequest.class);
    Update change = body.toChange(partyOf(request.caller()));
    JsonNode data = RequestFields.data(body.data());
    requirePermittedFields(request);
    UserDetails changed =
        updateUser(request.userInPath(), change, body.username(), request.actor());
    if (data == null) {
      return ApiResponse.ok(views(List.of(changed)).getFirst());
    }
    applicationUsers.setData(
        List.of(new DataChange(request.userInPath(), ApplicationData.toStored(data))),
        request.actor(),
        clock.instant());
    return get(request);
  }

  static DeactivationSource partyOf(Caller caller) {
    if (caller instanceof Caller.Application) {
      return DeactivationSource.API_KEY;
    }
    return caller.isAdministrator() ? DeactivationSource.ADMIN : DeactivationSource.USER_MANAGER;
  }

  UserDetails updateUser(UserId user, Update change, Actor actor) {
    return updateUser(user, change, null, actor);
  }

  private UserDetails updateUser(
      UserId user, Update change, @Nullable String username, Actor actor) {
    return switch (userService.update(user, change, username, actor)) {
      case UpdateResult.Done(UserDetails person, _) -> person;
      case UpdateResult.LastAdmin() -> throw lastAdmin();
      case UpdateResult.IsBot() ->
          throw ApiException.notAllowed("A bot cannot be an administrator or a user manager.");
      case UpdateResult.IsGuest() -> throw guestAsAdmin();
      case UpdateResult.DeactivatedByOthers() ->
          throw ApiException.notAllowed(
              "A user manager can undo only an expiry or a user manager's deactivation. Ask an administrator.");
      case UpdateResult.Unknown() -> throw ApiException.notFound("user");
    };
  }

  private static void requirePermittedFields(ApiRequest request) {
    JsonNode fields = Json.JSON.valueToTree(request.body(UpdateUserRequest.class));
    if (!request.caller().isAdministrator()
        && fields.properties().stream()
            .anyMatch(
                field ->
                    !field.getValue().isNull() && !USER_MANAGER_FIELDS.contains(field.getKey()))) {
      throw ApiException.notAllowed(
          "A user manager can change only display_name, job_title, department, phone, deactivated and expires_at.");
    }
  }

  private ApiResponse delete(ApiRequest request) {
    String messages = request.queryText("messages");
    boolean deleteMessages =
        switch (messages == null ? "keep" : messages) {
          case "keep" -> false;
          case "delete" -> true;
          default -> throw ApiException.invalid("messages must be keep or delete");
        };
    deleteUser(request.userInPath(), deleteMessages, request.actor());
    return ApiResponse.noContent();
  }

  void deleteUser(UserId user, boolean deleteMessages, Actor actor) {
    switch (userService.delete(user, actor)) {
      case DeleteResult.Done(List<Departure> left, _) -> {
        left.forEach(one -> membershipPublisher.publishLeft(user, one.room(), one.outcome()));
        userService.eraseVoter(user);
        if (deleteMessages) {
          userService.deleteMessages(user);
        }
      }
      case DeleteResult.LastAdmin() -> throw lastAdmin();
      case DeleteResult.Unknown() -> throw ApiException.notFound("user");
    }
  }

  private ApiResponse resetPassword(ApiRequest request) {
    UserId user = request.userInPath();
    String language = RequestFields.language(request.queryText("language"));
    resets.requireEligible(user);
    return resets
        .create(user, request.actor())
        .map(
            created ->
                new PasswordResetResponse(
                    created.code(),
                    links.passwordReset(request, created.code()),
                    created.expiresAt(),
                    queueResetEmail(user, language)))
        .map(ApiResponse::ok)
        .orElseThrow(() -> ApiException.notFound("user"));
  }

  /**
   * Queues an email with a separate reset link. Returns the recipient's address, or null if no
   * email was queued.
   */
  private @Nullable String queueResetEmail(UserId user, String language) {
    EmailOutbox outbox = emailOutbox.get().orElse(null);
    Recipient recipient = outbox == null ? null : outbox.findRecipient(user).orElse(null);
    return outbox != null
            && recipient != null
            && outbox.enqueuePasswordReset(user, language, clock.instant())
        ? recipient.address()
        : null;
  }

  static ApiException guestAsAdmin() {
    return ApiException.invalid(
        "A guest cannot be an administrator or a user manager. Remove one of the two roles.");
  }

  private static ApiException lastAdmin() {
    return ApiException.of(
        Code.LAST_ADMIN,
        "The server needs at least one administrator. Make another user an administrator first.");
  }

  private List<AdminUserView> views(List<UserDetails> accounts) {
    Map<UserId, Instant> seen = new HashMap<>();
    List<UserId> ids = accounts.stream().map(person -> person.user().userId()).toList();
    for (Status status :
        TimedWaits.await(presence.statuses(ids), PRESENCE_TIMEOUT, "reading presence")
            .orElse(List.of())) {
      if (status.lastSeen() != null) {
        seen.put(status.userId(), status.lastSeen());
      }
    }
    return accounts.stream().map(person -> view(person, seen.get(person.user().userId()))).toList();
  }

  /**
   * Presence data expires, so the last-seen time falls back to the coarser but longer-lived last
   * use of a session.
   */
  private static AdminUserView view(UserDetails person, @Nullable Instant seen) {
    Instant used = person.lastUsedAt();
    return new AdminUserView(
        person.user().userId(),
        person.user().username(),
        person.user().displayName(),
        person.email(),
        person.user().admin(),
        person.deactivated(),
        person.deactivationNames(),
        person.summary().twoFactor(),
        person.summary().source().name().toLowerCase(Locale.ROOT),
        used == null || (seen != null && seen.isAfter(used)) ? seen : used,
        person.user().createdAt(),
        person.bot() ? true : null,
        person.access().guest() ? true : null,
        person.access().expiresAt(),
        person.userManager() ? true : null,
        person.details().text(ProfileField.JOB_TITLE),
        person.details().text(ProfileField.DEPARTMENT),
        person.details().text(ProfileField.PHONE),
        person.managed() ? true : null,
        ApplicationFieldsView.of(person.application()));
  }
}
