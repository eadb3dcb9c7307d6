import { useChat, usePermission } from "@kodama/chat";
import type { McpClient } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus } from "@kodama/ui/requests";
import { useCallback, useState } from "react";
import { SERVER } from "../../browser/base";
import { CopyField } from "../../ui/CopyField";
import { IntegrationDialog, isIntegrationName, NameField } from "../integrations/IntegrationDialog";
import { IntegrationItem, LastUsed, useIntegrations } from "../integrations/IntegrationList";

/** Lists the user's MCP tokens and OAuth grants, and creates a token. */
export function McpClientsDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT();
  const mayConnect = usePermission("connect_assistants");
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
      hint={t(mayConnect ? "mcp.hint" : "mcp.denied")}
      add={mayConnect ? t("mcp.add") : null}
      listSlot={
        <>
          {mayConnect && (
            <CopyField
              label={t("mcp.url")}
              hint={t("mcp.url.hint")}
              value={`${SERVER}/api/v1/mcp`}
            />
          )}
          <LoadStatus of={clients} quiet />
          <ul className="divide-y divide-line">
            {clients.items?.map(({ assistantId, name, usedAt, scope, redirectHost }) => (
              <IntegrationItem
                key={assistantId}
                name={name}
                removeLabel={t("mcp.remove")}
                remove={{
                  title: t("confirm.remove", { name }),
                  hint: t("mcp.remove.hint"),
                  onConfirm: () => api.removeMcpClient(assistantId).then(clients.reload),
                }}
              >
                {scope !== undefined && (
                  <p className="text-fine text-ink-soft wrap-anywhere">
                    <span>{`${t(`mcp.scope.${scope}`)} · `}</span>
                    <span translate="no">{redirectHost}</span>
                  </p>
                )}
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
      {mayConnect && <NameField label={t("mcp.name")} value={name} onChange={setName} />}
    </IntegrationDialog>
  );
}
