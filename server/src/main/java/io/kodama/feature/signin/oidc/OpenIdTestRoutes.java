package io.kodama.feature.signin.oidc;

import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.PublicUrls;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.settings.ConfigChange;
import io.kodama.core.settings.RuntimeSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tests the settings of an identity provider before they are saved. */
public record OpenIdTestRoutes(RuntimeSettings settings, OpenIdProviders providers, PublicUrls urls)
    implements Routes {

  public record Selection(@Nullable String provider) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/admin/sso/test", Permission.ADMIN_MANAGE, this::test)
            .notAudited(Exemption.READ_ONLY));
  }

  private ApiResponse test(ApiRequest request) {
    String id = RequestFields.required(request.body(Selection.class).provider(), "provider");
    OpenIdProviderConfig config =
        settings.preview(ConfigChange.read(request)).get(OpenIdProviderSettings.GROUP).stream()
            .filter(provider -> provider.id().equals(id))
            .findFirst()
            .orElseThrow(
                () -> ApiException.invalid("The provider needs an issuer URL and a client ID."));
    return ApiResponse.ok(providers.test(config, urls.redirectUri(request, id)));
  }
}
