package io.kodama.feature.mcp;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;

/**
 * The Model Context Protocol endpoint for AI assistants. Its tools call the routes of the features
 * that are listed before it.
 */
public record McpFeature(CoreServices core) implements Feature {

  @Override
  public void registerRoutes(ApiContext api) {
    McpClientService tokens =
        new McpClientService(
            new McpTokenStore(core.database()), core.revocations(), core.ids(), core.clock());
    api.api().requireAllowedOrigin(McpRoutes.PATH);
    api.add(new McpRoutes(tokens, new McpTools(api.api().endpoints()), api.urls()));
  }
}
