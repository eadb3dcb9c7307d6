import type { Room, Webhook } from "@kodama/client";
import { useCallback, useState } from "react";
import { useChat } from "../../../chat/context";
import { useT } from "../../../i18n/i18n";
import { IntegrationDialog, isIntegrationName, NameField, UrlField } from "../IntegrationDialog";
import { IntegrationItem, IntegrationSection, LastUsed, useIntegrations } from "../IntegrationList";

/** The addresses at which programs write into the room, for who looks after it. */
export function IncomingWebhooks({ room: { roomId } }: { readonly room: Room }) {
  const t = useT();
  const { api } = useChat().client;
  const webhooks = useIntegrations<Webhook>(useCallback(() => api.webhooks(roomId), [api, roomId]));
  const [adding, setAdding] = useState(false);
  return (
    <>
      <IntegrationSection
        title={t("webhooks.title")}
        add={t("webhooks.make")}
        integrations={webhooks}
        onAdd={() => setAdding(true)}
      >
        {({ webhookId, name, calls, usedAt }) => (
          <IntegrationItem
            key={webhookId}
            name={name}
            removeLabel={t("webhooks.end")}
            onRemove={() => webhooks.change(() => api.endWebhook(roomId, webhookId))}
          >
            {calls !== undefined && (
              <p translate="no" className="text-fine wrap-anywhere text-ink-faint">
                {new URL(calls).host}
              </p>
            )}
            <LastUsed at={usedAt} />
          </IntegrationItem>
        )}
      </IntegrationSection>
      {adding && (
        <AddWebhookDialog
          roomId={roomId}
          onAdded={webhooks.added}
          onClose={() => setAdding(false)}
        />
      )}
    </>
  );
}

/** Asks who will write, and shows the address once. */
function AddWebhookDialog({
  roomId,
  onAdded,
  onClose,
}: {
  readonly roomId: string;
  readonly onAdded: (webhook: Webhook) => void;
  readonly onClose: () => void;
}) {
  const t = useT();
  const { api } = useChat().client;
  const [name, setName] = useState("");
  const [url, setUrl] = useState("");
  const add = async () => {
    const webhook = await api.makeWebhook(roomId, name.trim(), { url: url.trim() || undefined });
    onAdded(webhook);
    return [
      { label: t("webhooks.url"), hint: t("webhooks.url.hint"), value: webhook.url },
      ...(webhook.secret === undefined
        ? []
        : [{ label: t("listeners.secret"), hint: t("bots.secret.hint"), value: webhook.secret }]),
    ];
  };
  return (
    <IntegrationDialog
      title={t("webhooks.make")}
      hint={t("webhooks.hint")}
      isValid={isIntegrationName(name)}
      onAdd={add}
      onClose={onClose}
    >
      <NameField label={t("webhooks.name")} value={name} onChange={setName} />
      <UrlField
        label={t("webhooks.buttons")}
        hint={t("webhooks.buttons.hint")}
        value={url}
        onChange={setUrl}
      />
    </IntegrationDialog>
  );
}
