import { useT } from "@kodama/ui/i18n";
import { ConfigSwitch, ConfigText } from "../config/ConfigFields";
import { ConfigForm } from "../config/ConfigForm";

/** The settings of the OAuth server for MCP clients. */
export default function McpSettings() {
  const t = useT();
  return (
    <ConfigForm label={t("section.assistants")}>
      <ConfigSwitch
        name="mcp.client-metadata-documents"
        label={t("mcpSettings.documents")}
        hint={t("mcpSettings.documents.hint")}
      />
      <ConfigText
        name="mcp.custom-redirect-uris"
        label={t("mcpSettings.uris")}
        hint={t("mcpSettings.uris.hint")}
        placeholder="cursor://anysphere.cursor-mcp/oauth/callback"
      />
    </ConfigForm>
  );
}
