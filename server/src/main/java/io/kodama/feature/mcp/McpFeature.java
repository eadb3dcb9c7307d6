package io.kodama.feature.mcp;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.core.feature.UserDataExport;
import io.kodama.core.rest.IntegrationRequests;
import io.kodama.core.rest.Routes;
import io.kodama.feature.attachments.AttachmentsFeature;
import io.kodama.feature.attachments.TranscriptStore;
import io.kodama.model.UserId;
import io.kodama.platform.http.IntegrationType;
import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.outbound.EgressPolicy;
import io.kodama.platform.outbound.OutboundSettings;
import java.util.List;

/**
 * The Model Context Protocol endpoint for AI assistants, and its OAuth authorization server. Its
 * tools call the routes of the features that are listed before it.
 */
@DependsOn(AttachmentsFeature.class)
public record McpFeature(CoreServices core) implements Feature {

  /** The requests of an MCP client. The user's browser opens the authorization page. */
  private static final String CLIENT_REQUESTS =
      "\\S+ ("
          + OAuthUrls.RESOURCE
          + "/?|/oauth/(register|token|revoke|jwks)|/\\.well-known/(oauth-.*|openid-configuration))";

  private static final int MAX_UNUSED_CLIENTS = 10_000;

  @Override
  public void registerRoutes(ApiContext api) {
    McpClientService tokens =
        new McpClientService(
            new McpTokenStore(core.database()),
            core.revocations(),
            core.permissions()::allowsAssistantsOf,
            core.ids(),
            core.clock());
    OAuthGrants grants =
        new OAuthGrants(
            new OAuthGrantStore(core.database()), tokens, api.settings().accessTtl(), core.clock());
    OAuthClients clients = createClients();
    api.api()
        .addIntegration(IntegrationRequests.Rule.matching(CLIENT_REQUESTS, IntegrationType.MCP));
    api.api().requireAllowedOrigin(McpRoutes.PATH);
    api.add(new McpRoutes(tokens, grants, core.permissions(), createTools(api).all(), api.urls()));
    api.add(new ConsentRoutes(clients, grants, core.permissions(), api.limits(), api.urls()));
    Routes oauth = new OAuthRoutes(clients, grants, api.limits(), api.urls());
    Routes discovery =
        new OAuthDiscoveryRoutes(
            api.urls(), api.settings().basePath(), core.settings().supplier(McpSettings.GROUP));
    api.api().mount(OAuthUrls.OAUTH, OAuthRoutes::format, oauth);
    api.api().mount(OAuthUrls.WELL_KNOWN, OAuthRoutes::format, discovery);
  }

  @Override
  public void exportUserData(UserId user, UserDataExport export) {
    export.addField(
        "sign-ins.json",
        "assistants",
        new McpTokenStore(core.database())
            .list(user).stream()
                .map(token -> McpRoutes.McpClientView.of(token, null, null))
                .toList());
  }

  private McpTools createTools(ApiContext api) {
    return new McpTools(
        new McpApiCaller(api.api(), List.copyOf(api.api().endpoints())),
        new McpResultEnricher(
            core.stores().visibility(),
            new RoomNameStore(core.database()),
            new TranscriptStore(core.database()),
            api.urls()));
  }

  private OAuthClients createClients() {
    BoundedHttpClient http = new BoundedHttpClient();
    core.lifecycle().onStop("OAuth client metadata", http::close);
    EgressPolicy egress = new EgressPolicy(core.config().get(OutboundSettings.ALLOWED_NETWORKS));
    return new OAuthClients(
        new OAuthClientStore(core.database(), MAX_UNUSED_CLIENTS),
        new ClientMetadataDocuments(http, egress, core.clock()),
        core.settings().supplier(McpSettings.GROUP),
        core.clock());
  }
}
