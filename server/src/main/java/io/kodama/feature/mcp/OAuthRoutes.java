package io.kodama.feature.mcp;

import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenRevocationRequest;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.token.Tokens;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException.ProblemDetails;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.PublicUrls;
import io.kodama.core.rest.Routes;
import io.kodama.platform.config.Rate;
import io.kodama.platform.http.ClientAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** The endpoints of the authorization server, below {@link OAuthUrls#OAUTH}. */
record OAuthRoutes(OAuthClients clients, OAuthGrants grants, ApiRateLimits limits, PublicUrls urls)
    implements Routes {

  /** Per address. A hosted assistant registers for all its users from a few addresses. */
  static final Rate REGISTRATION_RATE = Rate.perMinute(20, 100);

  private static final Rate TOKEN_RATE = Rate.perSecond(20, 500);
  private static final int MAX_BODY_BYTES = 16 * 1024;

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.unauthenticated("GET", "/authorize", this::openConsentPage),
        Endpoint.unauthenticated("GET", "/jwks", _ -> ApiResponse.ok(Map.of("keys", List.of()))),
        post("/register", REGISTRATION_RATE, this::register)
            .notAudited(Exemption.AUTHENTICATION_STEP),
        post("/token", TOKEN_RATE, this::issueTokens).audited(Action.ASSISTANT_REMOVED),
        post("/revoke", TOKEN_RATE, this::revoke).audited(Action.ASSISTANT_REMOVED));
  }

  private Endpoint post(String path, Rate rate, Endpoint.Handler handler) {
    Endpoint.Handler limited =
        request -> {
          limits.acquireOrThrow(
              "oauth" + path + ":" + ClientAddress.network(request.address()), rate);
          try {
            return handler.handle(request);
          } catch (OAuthException e) {
            return toResponse(e.error());
          }
        };
    return new Endpoint("POST", path, Permission.PUBLIC, MAX_BODY_BYTES, limited);
  }

  /**
   * Leaves validation to the consent page. Redirecting errors to a client from here would be an
   * open redirect, because registration needs no account (RFC 9700, section 4.11.2).
   */
  private ApiResponse openConsentPage(ApiRequest request) {
    String page =
        OAuthUrls.of(urls, request).base() + "/authorize/" + ConsentRequest.encode(request.query());
    return new ApiResponse(302, null, Map.of("Location", page));
  }

  private ApiResponse register(ApiRequest request) {
    return ApiResponse.created(
        clients.register(request.body().toString(StandardCharsets.UTF_8)).toJSONObject());
  }

  private ApiResponse issueTokens(ApiRequest request) {
    TokenRequest parsed =
        OAuthException.parseOrThrow(
            OAuth2Error.INVALID_REQUEST, () -> TokenRequest.parse(toNimbus(request, "/token")));
    String clientId = clients.authenticate(parsed);
    OAuthUrls.of(urls, request).requireOwnResource(parsed.getResources());
    Tokens tokens =
        switch (parsed.getAuthorizationGrant()) {
          case AuthorizationCodeGrant code -> grants.redeem(clientId, code, request.actor());
          case RefreshTokenGrant refresh ->
              grants.refresh(
                  clientId,
                  refresh.getRefreshToken().getValue(),
                  parsed.getScope(),
                  request.actor());
          default ->
              throw new OAuthException(
                  OAuth2Error.UNSUPPORTED_GRANT_TYPE,
                  "grant_type must be one of " + OAuthClients.GRANT_TYPES);
        };
    clients.recordUse(clientId);
    return ApiResponse.ok(tokens.toJSONObject());
  }

  private ApiResponse revoke(ApiRequest request) {
    TokenRevocationRequest parsed =
        OAuthException.parseOrThrow(
            OAuth2Error.INVALID_REQUEST,
            () -> TokenRevocationRequest.parse(toNimbus(request, "/revoke")));
    grants.revoke(clients.authenticate(parsed), parsed.getToken().getValue(), request.actor());
    return ApiResponse.ok(Map.of());
  }

  private HTTPRequest toNimbus(ApiRequest request, String path) throws ParseException {
    HTTPRequest http =
        new HTTPRequest(HTTPRequest.Method.POST, OAuthUrls.of(urls, request).endpoint(path));
    http.setContentType(request.headers().get("Content-Type"));
    http.setAuthorization(request.headers().get("Authorization"));
    http.setBody(request.body().toString(StandardCharsets.UTF_8));
    return http;
  }

  private static ApiResponse toResponse(ErrorObject error) {
    return error.equals(OAuth2Error.INVALID_CLIENT)
        ? new ApiResponse(
            401, error.toJSONObject(), Map.of("WWW-Authenticate", "Basic realm=\"OAuth clients\""))
        : new ApiResponse(400, error.toJSONObject());
  }

  /** Converts the API's own errors, such as a rate limit, to the format of OAuth. */
  static ApiResponse format(ApiResponse response) {
    if (!(response.body() instanceof ProblemDetails problem)) {
      return response;
    }
    String code =
        switch (problem.status()) {
          case 429, 503 -> OAuth2Error.TEMPORARILY_UNAVAILABLE_CODE;
          case 500 -> OAuth2Error.SERVER_ERROR_CODE;
          default -> OAuth2Error.INVALID_REQUEST_CODE;
        };
    return new ApiResponse(
        problem.status() == 422 ? 400 : problem.status(),
        Map.of("error", code, "error_description", problem.detail()),
        response.headers());
  }
}
