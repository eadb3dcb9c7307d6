import type { Room, Webhook } from "@kodama/client";
import { useCallback, useState } from "react";
import { useChat } from "../../../chat/context";
import { useT } from "../../../i18n/i18n";
import { AddressField, isProgramName, NameField, ProgramDialog } from "../IntegrationDialog";
import { LastUse, Program, ProgramSection, usePrograms } from "../IntegrationList";

/** The addresses at which programs write into the room, for who looks after it. */
export function Webhooks({ room: { roomId } }: { readonly room: Room }) {
  const t = useT();
  const { api } = useChat().client;
  const webhooks = usePrograms<Webhook>(useCallback(() => api.webhooks(roomId), [api, roomId]));
  const [adding, setAdding] = useState(false);
  return (
    <>
      <ProgramSection
        title={t("webhooks.title")}
        add={t("webhooks.make")}
        programs={webhooks}
        onAdd={() => setAdding(true)}
      >
        {({ webhookId, name, calls, usedAt }) => (
          <Program
            key={webhookId}
            name={name}
            end={t("webhooks.end")}
            onEnd={() => webhooks.change(() => api.endWebhook(roomId, webhookId))}
          >
            {calls !== undefined && (
              <p translate="no" className="text-fine wrap-anywhere text-ink-faint">
                {new URL(calls).host}
              </p>
            )}
            <LastUse at={usedAt} />
          </Program>
        )}
      </ProgramSection>
      {adding && (
        <Adding roomId={roomId} onAdded={webhooks.added} onClose={() => setAdding(false)} />
      )}
    </>
  );
}

/** Asks who will write, and shows the address once. */
function Adding({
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
    <ProgramDialog
      title={t("webhooks.make")}
      hint={t("webhooks.hint")}
      isValid={isProgramName(name)}
      onAdd={add}
      onClose={onClose}
    >
      <NameField label={t("webhooks.name")} value={name} onChange={setName} />
      <AddressField
        label={t("webhooks.buttons")}
        hint={t("webhooks.buttons.hint")}
        value={url}
        onChange={setUrl}
      />
    </ProgramDialog>
  );
}
