package io.kodama.feature.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.audit.Action;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.RequestAuthenticator;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.user.DeactivationSource;
import io.kodama.feature.signin.session.CredentialRegistry;
import io.kodama.feature.users.UserAdminStore.Update;
import io.kodama.feature.users.UserSummary.AccountRole;
import io.kodama.model.UserId;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Applies one action to many users. Each user has their own transaction, audit entry and result,
 * under the rules of the route for a single user.
 */
public record BulkUserRoutes(
    AdminUserRoutes single, CredentialRegistry credentials, RequestAuthenticator authentication)
    implements Routes {

  private static final int MAX_USERS = 100;

  private enum BulkAction {
    DEACTIVATE,
    REACTIVATE,
    SIGN_OUT,
    SET_ROLE,
    DELETE
  }

  private static final Set<BulkAction> USER_MANAGER_ACTIONS =
      Set.of(BulkAction.DEACTIVATE, BulkAction.REACTIVATE, BulkAction.SIGN_OUT);

  public record BulkRequest(
      @Nullable String action, @Nullable List<@Nullable String> userIds, @Nullable String role) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record UserResult(UserId userId, boolean ok, @Nullable String code, @Nullable String detail) {}

  record BulkResponse(List<UserResult> results) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/admin/user-actions", Permission.ACCOUNTS_MANAGE, this::applyToAll)
            .audited(
                Action.USER_DEACTIVATED,
                Action.USER_REACTIVATED,
                Action.SIGN_IN_ENDED,
                Action.USER_CHANGED,
                Action.ADMIN_NAMED,
                Action.ADMIN_ENDED,
                Action.USER_MANAGER_GRANTED,
                Action.USER_MANAGER_REVOKED,
                Action.USER_REMOVED,
                Action.MEMBER_REMOVED,
                Action.MEMBER_ROLE_CHANGED));
  }

  private ApiResponse applyToAll(ApiRequest request) {
    BulkRequest body = request.body(BulkRequest.class);
    Consumer<UserId> operation = operation(request, body);
    List<@Nullable String> ids = RequestFields.required(body.userIds(), "user_ids");
    if (ids.isEmpty() || ids.size() > MAX_USERS) {
      throw ApiException.invalid("user_ids must have 1 to " + MAX_USERS + " items");
    }
    List<UserId> users =
        ids.stream().map(id -> RequestFields.user(id, "user_ids")).distinct().toList();
    return ApiResponse.ok(
        new BulkResponse(users.stream().map(user -> apply(request, operation, user)).toList()));
  }

  private Consumer<UserId> operation(ApiRequest request, BulkRequest body) {
    BulkAction action =
        RequestFields.oneOf(body.action(), "action", EnumSet.allOf(BulkAction.class));
    if (!request.caller().isAdministrator() && !USER_MANAGER_ACTIONS.contains(action)) {
      throw ApiException.notAllowed("Only an administrator can change roles and delete users.");
    }
    if (body.role() != null && action != BulkAction.SET_ROLE) {
      throw ApiException.invalid("role requires the action set_role");
    }
    Actor actor = request.actor();
    DeactivationSource party = AdminUserRoutes.partyOf(request.caller());
    return switch (action) {
      case DEACTIVATE -> user -> single.updateUser(user, Update.ofDeactivated(party, true), actor);
      case REACTIVATE -> user -> single.updateUser(user, Update.ofDeactivated(party, false), actor);
      case SIGN_OUT ->
          user -> {
            if (single.userService().store().find(List.of(user)).isEmpty()) {
              throw ApiException.notFound("user");
            }
            credentials.revokeAll(user, Credential.NONE, actor);
          };
      case DELETE -> user -> single.deleteUser(user, false, actor);
      case SET_ROLE -> {
        Set<AccountRole> roles = EnumSet.complementOf(EnumSet.of(AccountRole.BOT));
        Update change = Update.ofRole(RequestFields.oneOf(body.role(), "role", roles));
        yield user -> single.updateUser(user, change, actor);
      }
    };
  }

  private UserResult apply(ApiRequest request, Consumer<UserId> operation, UserId user) {
    try {
      if (user.equals(request.actor().userId())) {
        throw ApiException.notAllowed("A bulk action cannot change your own account.");
      }
      authentication.requireManageable(request.caller(), List.of(user));
      operation.accept(user);
      return new UserResult(user, true, null, null);
    } catch (ApiException e) {
      return new UserResult(user, false, e.code().wireName(), e.detail());
    }
  }
}
