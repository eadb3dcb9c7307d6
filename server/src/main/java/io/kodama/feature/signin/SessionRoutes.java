package io.kodama.feature.signin;

import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import io.kodama.core.audit.Action;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Credential;
import io.kodama.core.user.TokenStore.Session;
import io.kodama.feature.signin.session.CredentialRegistry;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists and revokes the caller's sessions, and changes the password. */
public record SessionRoutes(
    AccountService accounts,
    CredentialRegistry credentials,
    Reauthenticator reauthenticator,
    ApiRateLimits limits)
    implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/auth/sign-ins", USER_READ, this::list),
        Endpoint.of("DELETE", "/auth/sign-ins", USER_WRITE, this::revokeOthers)
            .audited(Action.SIGN_IN_ENDED),
        Endpoint.of("DELETE", "/auth/sign-ins/:sign_in_id", USER_WRITE, this::revoke)
            .audited(Action.SIGNED_OUT),
        Endpoint.of("PUT", "/auth/password", USER_WRITE, this::changePassword)
            .audited(Action.PASSWORD_CHANGED));
  }

  public record SessionView(
      String signInId,
      DeviceId deviceId,
      String client,
      String address,
      Instant createdAt,
      Instant lastUsedAt,
      boolean current) {

    public static SessionView of(Session session, long current) {
      return new SessionView(
          Long.toString(session.id()),
          session.deviceId(),
          session.client(),
          session.network(),
          session.createdAt(),
          session.lastUsedAt(),
          session.id() == current);
    }
  }

  record SessionList(List<SessionView> signIns) {}

  /**
   * Includes the fields of {@link Reauthenticator.ProofFields} for a user who has no password yet.
   */
  public record ChangePasswordRequest(
      @Nullable String password,
      @Nullable String newPassword,
      @Nullable String ticket,
      @Nullable String credential) {}

  private ApiResponse list(ApiRequest request) {
    long current = request.requireUser().sessionId();
    return ApiResponse.ok(
        new SessionList(
            accounts.listSessions(request.userId()).stream()
                .map(session -> SessionView.of(session, current))
                .toList()));
  }

  private ApiResponse revokeOthers(ApiRequest request) {
    credentials.revokeAll(request.userId(), request.caller().credential(), request.actor());
    return ApiResponse.noContent();
  }

  private ApiResponse revoke(ApiRequest request) {
    if (!accounts.revokeSession(
        request.userId(), request.idInPath("sign_in_id"), Action.SIGNED_OUT)) {
      throw ApiException.notFound("session");
    }
    return ApiResponse.noContent();
  }

  private ApiResponse changePassword(ApiRequest request) {
    ChangePasswordRequest body = request.body(ChangePasswordRequest.class);
    String password = RequestFields.required(body.password(), "password");
    String next = RequestFields.newPassword(body.newPassword(), "new_password");
    limits.checkPasswordAttempt(request.userId());
    UserId user = request.userId();
    if (accounts.isManaged(user)) {
      throw AuthRoutes.managedPassword();
    }
    Credential currentCredential = request.caller().credential();
    boolean isFirstPassword =
        password.isEmpty() && reauthenticator.isVerifiedWithoutPassword(request);
    return switch (isFirstPassword
        ? accounts.setPassword(user, next, currentCredential)
        : accounts.changePassword(user, password, next, currentCredential)) {
      case CHANGED -> ApiResponse.noContent();
      case WRONG_PASSWORD -> {
        SecurityLog.failedPasswordChange(request);
        throw ApiException.of(Code.WRONG_PASSWORD, "The current password is incorrect.");
      }
      case COMMON_PASSWORD -> throw AuthRoutes.commonPassword();
      case BUSY -> throw AuthRoutes.busy();
    };
  }
}
