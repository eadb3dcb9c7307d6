package io.kodama.feature.mcp;

import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingType;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;
import java.net.URI;
import java.util.List;

/**
 * The settings of the OAuth server for MCP clients.
 *
 * @param customRedirectUris the allowed redirect URIs with a private-use scheme (RFC 8252, section
 *     7.1)
 */
public record McpSettings(boolean advertisesMetadataDocuments, List<URI> customRedirectUris) {

  public static final SettingsGroup<McpSettings> GROUP =
      new SettingsGroup<>(McpSettings::read).runtime();

  private static final Setting<Boolean> METADATA_DOCUMENTS =
      GROUP.add(
          "mcp.client-metadata-documents",
          "true",
          SettingType.flag(),
          "Whether the server advertises client ID metadata documents. Turn it off if the server cannot download them. MCP clients then register themselves.");
  private static final Setting<List<URI>> REDIRECT_URIS =
      GROUP.add(
          "mcp.custom-redirect-uris",
          "",
          new SettingType<>(
              "a list of URIs with an application's own scheme",
              text ->
                  SettingType.stringList().parser().apply(text).stream()
                      .map(RedirectUris::parseCustom)
                      .toList()),
          "The redirect URIs with a custom scheme that MCP clients may use, such as `cursor://anysphere.cursor-mcp/oauth/callback`. Any application on a device can claim such a scheme.");

  private static McpSettings read(SettingValues values) {
    return new McpSettings(values.get(METADATA_DOCUMENTS), values.get(REDIRECT_URIS));
  }
}
