package io.kodama.feature.signin;

import io.kodama.core.audit.Action;
import io.kodama.core.auth.AccessTokens;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.ProviderLogoutStore;
import io.kodama.feature.signin.oidc.InvalidLogoutTokenException;
import io.kodama.feature.signin.oidc.OpenIdProvider;
import io.kodama.feature.signin.oidc.OpenIdProviders;
import io.kodama.platform.config.Rate;
import io.kodama.platform.http.ClientAddress;
import io.kodama.platform.http.Forms;
import io.kodama.platform.runtime.RemoteText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives the logout tokens of identity providers, below {@link #BASE}. */
record BackChannelLogoutRoutes(
    OpenIdProviders providers,
    ProviderLogoutStore store,
    LogoutResults results,
    AccessTokens tokens,
    ApiRateLimits limits,
    InstantSource clock)
    implements Routes {

  static final String BASE = "/openid";

  private static final Logger LOG = LoggerFactory.getLogger(BackChannelLogoutRoutes.class);
  private static final int MAX_BODY_BYTES = 16 * 1024;
  private static final int MAX_REASON_LENGTH = 200;

  /** Valid tokens have no limit, because a provider may sign out all its users at once. */
  private static final Rate REJECTION_RATE = Rate.perMinute(10, 30);

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        new Endpoint(
                "POST",
                "/:provider_id/backchannel-logout",
                Permission.PUBLIC,
                MAX_BODY_BYTES,
                this::logout)
            .audited(Action.SIGNED_OUT));
  }

  private ApiResponse logout(ApiRequest request) {
    OpenIdProvider provider =
        providers
            .find(request.keyInPath("provider_id"))
            .orElseThrow(() -> ApiException.notFound("provider"));
    ProviderLogoutStore.Logout logout;
    try {
      logout =
          provider.verifyLogoutToken(
              Forms.parseUrlEncoded(request.body().toString(StandardCharsets.UTF_8))
                  .getOrDefault("logout_token", ""));
    } catch (IOException | IllegalArgumentException e) {
      if (e instanceof InvalidLogoutTokenException invalid && invalid.isAuthentic()) {
        results.record(provider.id(), clock.instant(), e.getMessage());
      }
      return reject(request, provider, String.valueOf(e.getMessage()));
    }
    if (!store.apply(logout, clock.instant())) {
      return reject(request, provider, "the token was already used");
    }
    results.record(provider.id(), clock.instant(), null);
    tokens.refreshRevocations();
    return ApiResponse.ok(Map.of());
  }

  private ApiResponse reject(ApiRequest request, OpenIdProvider provider, String reason) {
    limits.acquireOrThrow(
        "openid/logout:" + ClientAddress.network(request.address()), REJECTION_RATE);
    // The reason can quote the token, and must not match fail2ban's "failed sign-in from HOST,".
    LOG.warn(
        "Rejected a back-channel logout for the provider {}: {}",
        provider.id(),
        RemoteText.sanitize(reason, MAX_REASON_LENGTH).replaceAll("[,;]", ""));
    return new ApiResponse(
        400,
        Map.of(
            "error",
            "invalid_request",
            "error_description",
            "The logout token was rejected. The server log has the reason."));
  }
}
