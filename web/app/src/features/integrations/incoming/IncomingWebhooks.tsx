import { useChat } from "@kodama/chat";
import type { IncomingWebhook, Room } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { useCallback, useState } from "react";
import { IntegrationDialog, isIntegrationName, NameField, UrlField } from "../IntegrationDialog";
import { LastUsed } from "../IntegrationList";
import { type AddWebhookProps, WebhookSection } from "../WebhookSection";

/** Lists the room's incoming webhooks, for room admins. */
export function IncomingWebhooks({ room: { roomId } }: { readonly room: Room }) {
  const t = useT();
  const { api } = useChat().client;
  const load = useCallback(async () => {
    const [webhooks, { addresses }] = await Promise.all([
      api.webhooks(roomId),
      api.listRoomAddresses(roomId),
    ]);
    // The webhook of an email address is listed as that address.
    return webhooks.filter(({ webhookId }) => addresses.every((it) => it.addressId !== webhookId));
  }, [api, roomId]);
  return (
    <WebhookSection
      roomId={roomId}
      title={t("webhooks.title")}
      addLabel={t("webhooks.add")}
      load={load}
      removeHint={t("webhooks.delete.hint")}
      remove={({ webhookId }) => api.endWebhook(roomId, webhookId)}
      idOf={({ webhookId }) => webhookId}
      nameOf={({ name }) => name}
      AddDialog={AddWebhookDialog}
    >
      {({ calls, usedAt }) => (
        <>
          {calls !== undefined && (
            <p translate="no" className="text-fine wrap-anywhere text-ink-faint">
              {new URL(calls).host}
            </p>
          )}
          <LastUsed at={usedAt} />
        </>
      )}
    </WebhookSection>
  );
}

/** Asks for the webhook's name, then shows its URL once. */
function AddWebhookDialog({ roomId, onAdded, onClose }: AddWebhookProps<IncomingWebhook>) {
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
        : [{ label: t("outgoing.secret"), hint: t("bots.secret.hint"), value: webhook.secret }]),
    ];
  };
  return (
    <IntegrationDialog
      title={t("webhooks.add")}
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
