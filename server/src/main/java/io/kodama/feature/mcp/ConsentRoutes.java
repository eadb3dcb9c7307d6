package io.kodama.feature.mcp;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import io.kodama.core.audit.Action;
import io.kodama.core.permissions.TeamPermissions;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.PublicUrls;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.model.UserId;
import io.kodama.platform.config.Rate;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The API of the consent page, on which a user approves an OAuth client. */
public record ConsentRoutes(
    OAuthClients clients,
    OAuthGrants grants,
    TeamPermissions permissions,
    ApiRateLimits limits,
    PublicUrls urls)
    implements Routes {

  private static final String PATH = "/auth/consents/:request";

  /** Per user. Each lookup may download a metadata document. */
  private static final Rate DOCUMENT_RATE = Rate.perMinute(30, 30);

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", PATH, Permission.USER_READ, this::describe),
        Endpoint.of("POST", PATH, Permission.USER_READ_WRITE, this::approve)
            .audited(Action.ASSISTANT_ADDED, Action.ASSISTANT_REMOVED));
  }

  /**
   * @param clientHost the host of the client's metadata document, if it has one
   * @param scope the widest scope that can be granted; null if there is an error
   * @param cancelUrl returns the error, or {@code access_denied}, to the client
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record ConsentView(
      String clientName,
      @Nullable String clientHost,
      String redirectHost,
      boolean loopback,
      @Nullable McpScope scope,
      @Nullable String error,
      String cancelUrl) {}

  public record ApprovalRequest(@Nullable String scope) {}

  record Approval(String redirectUrl) {}

  private ApiResponse describe(ApiRequest request) {
    ConsentRequest consent = decode(request);
    Optional<ErrorObject> error = consent.validate();
    String id = consent.client().id();
    return ApiResponse.ok(
        new ConsentView(
            consent.client().name(),
            ClientMetadataDocuments.isDocumentUrl(id) ? URI.create(id).getHost() : null,
            RedirectUris.displayHost(consent.redirectUri()),
            RedirectUris.isCustom(consent.redirectUri())
                || RedirectUris.isLoopback(consent.redirectUri()),
            error.isPresent() ? null : consent.scope(),
            error.map(ErrorObject::getDescription).orElse(null),
            consent.errorUrl(error.orElse(OAuth2Error.ACCESS_DENIED)).toString()));
  }

  private ApiResponse approve(ApiRequest request) {
    McpScope scope =
        McpScope.parse(RequestFields.required(request.body(ApprovalRequest.class).scope(), "scope"))
            .orElseThrow(() -> ApiException.invalid("scope must be read or write"));
    ConsentRequest consent = decode(request);
    Optional<ErrorObject> error = consent.validate();
    if (error.isPresent()) {
      throw ApiException.invalid(error.get().getDescription());
    }
    if (!consent.scope().includes(scope)) {
      throw ApiException.invalid("The client requested only the read scope.");
    }
    AuthorizationCode code =
        grants
            .approve(
                consent,
                scope,
                request.userId(),
                request.requireUser().expiresAt(),
                request.actor())
            .orElseThrow(McpRoutes::tooManyAssistants);
    return ApiResponse.created(new Approval(consent.successUrl(code).toString()));
  }

  private ConsentRequest decode(ApiRequest request) {
    McpRoutes.requirePermission(permissions, request);
    try {
      return ConsentRequest.decode(
          request.keyInPath("request"),
          id -> findClient(id, request.userId()),
          OAuthUrls.of(urls, request));
    } catch (OAuthException e) {
      throw ApiException.of(Code.NOT_FOUND, e.error().getDescription());
    }
  }

  private OAuthClient findClient(String id, UserId user) {
    if (ClientMetadataDocuments.isDocumentUrl(id)) {
      limits.acquireOrThrow("oauth/documents:" + user, DOCUMENT_RATE);
    }
    return clients.find(id);
  }
}
