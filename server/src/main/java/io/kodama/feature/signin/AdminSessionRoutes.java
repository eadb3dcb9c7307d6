package io.kodama.feature.signin;

import static io.kodama.core.rest.Permission.ACCOUNTS_MANAGE;
import static io.kodama.core.rest.Permission.ACCOUNTS_READ;

import io.kodama.core.audit.Action;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Credential;
import io.kodama.feature.signin.SessionRoutes.SessionList;
import io.kodama.feature.signin.SessionRoutes.SessionView;
import io.kodama.feature.signin.session.CredentialRegistry;
import io.kodama.model.UserId;
import java.util.List;

/** Lets administrators and user managers list and revoke a user's sessions. */
record AdminSessionRoutes(AccountService accounts, CredentialRegistry credentials)
    implements Routes {

  /** Matches no session, so none is marked as current. */
  private static final long NO_SESSION = 0;

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/admin/users/:user_id/sign-ins", ACCOUNTS_READ, this::list),
        Endpoint.of("DELETE", "/admin/users/:user_id/sign-ins", ACCOUNTS_MANAGE, this::revokeAll)
            .audited(Action.SIGN_IN_ENDED),
        Endpoint.of(
                "DELETE",
                "/admin/users/:user_id/sign-ins/:sign_in_id",
                ACCOUNTS_MANAGE,
                this::revoke)
            .audited(Action.SIGN_IN_ENDED));
  }

  private ApiResponse list(ApiRequest request) {
    return ApiResponse.ok(
        new SessionList(
            accounts.listSessions(request.userInPath()).stream()
                .map(session -> SessionView.of(session, NO_SESSION))
                .toList()));
  }

  private ApiResponse revokeAll(ApiRequest request) {
    credentials.revokeAll(request.userInPath(), Credential.NONE, request.actor());
    return ApiResponse.noContent();
  }

  private ApiResponse revoke(ApiRequest request) {
    UserId user = request.userInPath();
    if (!accounts.revokeSession(user, request.idInPath("sign_in_id"), Action.SIGN_IN_ENDED)) {
      throw ApiException.notFound("session");
    }

    return ApiResponse.noContent();
  }
}
