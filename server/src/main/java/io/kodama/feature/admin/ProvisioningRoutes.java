package io.kodama.feature.admin;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.audit.Action;
import io.kodama.core.protocol.ApplicationData;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.ReadOnlyFields;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.AccountAccess;
import io.kodama.core.user.ApplicationUserStore;
import io.kodama.core.user.ApplicationUserStore.DataChange;
import io.kodama.core.user.ExternalIdStore.Kind;
import io.kodama.core.user.ProvisioningResult;
import io.kodama.core.user.ProvisioningResult.Request;
import io.kodama.core.user.ProvisioningResult.Reuse;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.SecurityLog;
import io.kodama.feature.users.ProfileFields;
import io.kodama.feature.users.UsernameChanges;
import io.kodama.model.UserId;
import io.kodama.platform.db.SqlValues;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates users in bulk for the backend of an application. */
public record ProvisioningRoutes(
    UserStore users,
    UsernameChanges usernames,
    ApplicationUserStore applicationUsers,
    ConfiguredAdminStore configuredAdmins,
    ExternalIdMapper externalIds,
    LongSupplier ids,
    InstantSource clock)
    implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/admin/users", ADMIN_MANAGE, this::create)
            .readOnly(
                ReadOnlyFields.inCreation("/users", "admin user_manager deactivated password bot")
                    .instead("password", "PUT /auth/password or a password reset link"))
            .audited(Action.USER_CREATED, Action.MEMBER_ADDED, Action.USER_CHANGED));
  }

  public record CreateUsersRequest(
      @Nullable List<@Nullable NewUser> users, @Nullable Boolean rejectExisting) {}

  record NewUser(
      @Nullable String username,
      @Nullable String displayName,
      @Nullable String externalId,
      @Nullable String email,
      @Nullable Boolean guest,
      @Nullable String expiresAt,
      @Nullable Boolean managed,
      @Nullable JsonNode data,
      @Nullable String jobTitle,
      @Nullable String department,
      @Nullable String phone) {

    boolean wantsManaged() {
      return Boolean.TRUE.equals(managed);
    }
  }

  record CreateUsersResponse(List<CreatedUser> users) {}

  record CreatedUser(
      UserId userId,
      String username,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean guest,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean managed,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Instant expiresAt) {}

  /** Returns the new accounts, except an application's, whose users may choose their names. */
  private static List<User> namedByAdmin(
      ApiRequest request, List<Request> requests, List<User> all) {
    Set<UserId> ids =
        requests.stream()
            .filter(one -> one.externalId() == null && !one.managed())
            .map(one -> one.user().userId())
            .collect(Collectors.toSet());
    return request.actor().application() == null
        ? all.stream().filter(user -> ids.contains(user.userId())).toList()
        : List.of();
  }

  private ApiResponse create(ApiRequest request) {
    CreateUsersRequest body = request.body(CreateUsersRequest.class);
    List<NewUser> requested =
        AdminRoutes.bounded(body.users(), "users").stream()
            .map(user -> RequestFields.required(user, "users"))
            .toList();
    Set<String> known =
        externalIds.findExisting(Kind.USER, requested.stream().map(NewUser::externalId)).keySet();
    Instant now = clock.instant();
    List<Request> requests =
        requested.stream()
            .map(user -> toProvisionRequest(user, known.contains(user.externalId()), now))
            .toList();
    requireOneUsernameEach(requested);
    Reuse reuse =
        body.rejectExisting() == null
            ? Reuse.WITHOUT_EXTERNAL_ID
            : body.rejectExisting() ? Reuse.NEVER : Reuse.LINK;
    ProvisioningResult result =
        usernames.withStore(
            store ->
                users.provision(
                    requests,
                    reuse,
                    request.actor(),
                    now,
                    new ProvisionedAccountSetup(store, request.actor())));
    return switch (result) {
      case ProvisioningResult.Conflict conflict -> throw toProblem(conflict);
      case ProvisioningResult.Done(List<User> all, int created, var accessByUser) -> {
        SecurityLog.provisioned(created);
        configuredAdmins.assign(namedByAdmin(request, requests, all));
        List<CreatedUser> views = new ArrayList<>(all.size());
        Map<UserId, DataChange> changes = new HashMap<>();
        Set<UserId> managedUsers =
            applicationUsers.filterManaged(
                accessByUser.entrySet().stream()
                    .filter(one -> one.getValue().guest())
                    .map(Map.Entry::getKey)
                    .toList());
        for (int i = 0; i < all.size(); i++) {
          User user = all.get(i);
          if (requested.get(i).externalId() != null && requested.get(i).displayName() != null) {
            rename(user, requests.get(i).user().displayName());
          }
          JsonNode sent = requests.get(i).data();
          if (sent != null) {
            changes.put(
                user.userId(), new DataChange(user.userId(), ApplicationData.toStored(sent)));
          }
          AccountAccess access = Objects.requireNonNull(accessByUser.get(user.userId()));
          views.add(
              new CreatedUser(
                  user.userId(),
                  user.username(),
                  access.guest(),
                  managedUsers.contains(user.userId()),
                  access.expiresAt()));
        }
        applicationUsers.setData(changes.values(), request.actor(), now);
        yield ApiResponse.created(new CreateUsersResponse(views));
      }
    };
  }

  /**
   * @param known whether the external ID exists, so that no account is created
   */
  private Request toProvisionRequest(NewUser user, boolean known, Instant now) {
    UserId id = new UserId(ids.getAsLong());
    if (user.wantsManaged() && Boolean.FALSE.equals(user.guest())) {
      throw ApiException.invalid("A managed user is always a guest. Omit guest.");
    }
    boolean isGenerated = known || (user.username() == null && user.externalId() != null);
    String sent = known && user.username() != null ? RequestFields.username(user.username()) : null;
    String username = isGenerated ? "user-" + id : RequestFields.newUsername(user.username());
    String displayName =
        user.displayName() == null ? username : RequestFields.displayName(user.displayName());
    return new Request(
        new UserStore.NewUser(id, username, displayName, null, now),
        sent,
        user.externalId(),
        new AccountAccess(
            user.wantsManaged() || Boolean.TRUE.equals(user.guest()),
            RequestFields.optionalTime(user.expiresAt(), "expires_at")),
        user.wantsManaged(),
        email(user.email()),
        user.displayName() != null,
        RequestFields.data(user.data()),
        ProfileFields.details(user.jobTitle(), user.department(), user.phone()));
  }

  /** Items with the same external ID are one account. */
  private static void requireOneUsernameEach(List<NewUser> requested) {
    Map<String, String> keys = new HashMap<>();
    for (NewUser user : requested) {
      String externalId = user.externalId();
      String key = SqlValues.nameKey(Objects.requireNonNullElse(user.username(), ""));
      if (externalId != null
          && !keys.computeIfAbsent(externalId, _ -> key).equals(key)
          && !key.isEmpty()) {
        throw ApiException.invalid(
            "users repeats the external_id %s with another username.".formatted(externalId));
      }
    }
  }

  private static @Nullable String email(@Nullable String sent) {
    return sent == null || sent.isEmpty() ? null : RequestFields.email(sent);
  }

  private void rename(User user, String displayName) {
    if (!displayName.equals(user.displayName())) {
      users.rename(user.userId(), displayName, clock.instant());
    }
  }

  private static ApiException toProblem(ProvisioningResult.Conflict conflict) {
    String name = "No users were created: the username " + conflict.username();
    return switch (conflict.reason()) {
      case EXISTS ->
          ApiException.of(Code.USERNAME_TAKEN, name + " is taken. Choose another username.");
      case NOT_LINKED ->
          ApiException.of(
              Code.USERNAME_TAKEN,
              name
                  + " is taken. Choose another username, or send reject_existing: false to give"
                  + " that account the external_id.");
      case LESS_RESTRICTED ->
          ApiException.of(
              Code.USERNAME_TAKEN,
              name
                  + " belongs to an account with fewer restrictions than guest, managed and"
                  + " expires_at request. Choose another username and external_id, or restrict the"
                  + " account with PATCH.");
      case OTHER_PROFILE ->
          ApiException.of(
              Code.USERNAME_TAKEN,
              name
                  + " belongs to an account with another profile, email or data. Choose"
                  + " another username, or change the account with PATCH.");
      case PRIVILEGED ->
          ApiException.of(
              Code.USERNAME_TAKEN,
              name
                  + " belongs to an administrator, a user manager or a bot. Choose another username.");
      case OTHER_EXTERNAL_ID ->
          ApiException.invalid(
              name + " already has a different external_id. Choose another username.");
    };
  }
}
