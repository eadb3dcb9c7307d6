import type { McpClient } from "@kodama/client";
import { useCallback, useState } from "react";
import { useChat } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { ErrorNotice } from "../../ui/Notice";
import { IntegrationDialog, isIntegrationName, NameField } from "../integrations/IntegrationDialog";
import { IntegrationItem, LastUsed, useIntegrations } from "../integrations/IntegrationList";

/** Lists the user's MCP clients and creates a token for a new one. */
export function McpClientsDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT();
  const { api } = useChat().client;
  const clients = useIntegrations<McpClient>(useCallback(() => api.mcpClients(), [api]));
  const [name, setName] = useState("");
  const add = async () => {
    const { url, token } = await api.addMcpClient(name.trim());
    return [
      { label: t("mcp.url"), value: url },
      { label: t("mcp.token"), hint: t("mcp.token.hint"), value: token },
    ];
  };
  return (
    <IntegrationDialog
      title={t("mcp.title")}
      hint={t("mcp.hint")}
      add={t("mcp.add")}
      listSlot={
        <>
          {clients.error !== null && <ErrorNotice>{clients.error}</ErrorNotice>}
          <ul className="divide-y divide-line">
            {clients.items?.map(({ assistantId, name, usedAt }) => (
              <IntegrationItem
                key={assistantId}
                name={name}
                removeLabel={t("mcp.remove")}
                onRemove={() => clients.change(() => api.removeMcpClient(assistantId))}
              >
                <LastUsed at={usedAt} />
              </IntegrationItem>
            ))}
          </ul>
        </>
      }
      isValid={isIntegrationName(name)}
      onAdd={add}
      onClose={onClose}
    >
      <NameField label={t("mcp.name")} value={name} onChange={setName} />
    </IntegrationDialog>
  );
}
