import { useChat, useName, usePermission } from "@kodama/chat";
import type { OutgoingWebhook, Room } from "@kodama/client";
import { Button } from "@kodama/ui";
import { isolateName, Sentence, useDates, useT } from "@kodama/ui/i18n";
import { LoadStatus } from "@kodama/ui/requests";
import { useCallback, useState } from "react";
import { IntegrationDialog, UrlField } from "../IntegrationDialog";
import { type ChangeButton, useIntegrations } from "../IntegrationList";
import { type AddWebhookProps, WebhookSection } from "../WebhookSection";

/** An admin who sets up a receiver watches this list for its failures. */
const POLL_INTERVAL_MS = 5000;

/** Lists the room's outgoing webhooks, for room admins. */
export function OutgoingWebhooks({ room: { roomId } }: { readonly room: Room }) {
  const t = useT();
  const { api } = useChat().client;
  const load = useCallback(() => api.outgoingWebhooks(roomId), [api, roomId]);
  return (
    <WebhookSection
      roomId={roomId}
      title={t("outgoing.title")}
      addLabel={t("outgoing.add")}
      load={load}
      pollMs={POLL_INTERVAL_MS}
      removeHint={t("outgoing.delete.hint")}
      remove={({ listenerId }) => api.removeOutgoingWebhook(roomId, listenerId)}
      idOf={({ listenerId }) => listenerId}
      nameOf={({ url }) => url}
      AddDialog={AddWebhookDialog}
    >
      {(webhook, change) => (
        <>
          <Origin webhook={webhook} />
          <DeliveryFailures
            webhook={webhook}
            retry={change(`retry ${webhook.listenerId}`, () =>
              api.retryFailedDeliveries(roomId, webhook.listenerId),
            )}
          />
          {webhook.paused !== undefined && (
            <Paused
              webhook={webhook}
              confirm={change(`confirm ${webhook.listenerId}`, () =>
                api.confirmOutgoingWebhook(roomId, webhook.listenerId),
              )}
            />
          )}
        </>
      )}
    </WebhookSection>
  );
}

/** Shows a plain member that the room has outgoing webhooks; renders nothing when it has none. */
export function OutgoingWebhooksNotice({ room: { roomId } }: { readonly room: Room }) {
  const t = useT();
  const { api } = useChat().client;
  const { items = [], ...loaded } = useIntegrations(
    useCallback(async () => (await api.integrations(roomId)).outgoingWebhooks, [api, roomId]),
  );
  const paused = items.filter((item) => item.paused !== undefined).length;
  const active = items.length - paused;
  return items.length === 0 ? (
    <LoadStatus of={loaded} quiet />
  ) : (
    <section aria-label={t("outgoing.title")} className="space-y-1 px-5 pt-3 text-sm">
      <h3 className="font-bold">{t("outgoing.title")}</h3>
      {active > 0 && <p>{t("outgoing.notice.active", { count: active })}</p>}
      {paused > 0 && <p>{t("outgoing.notice.paused", { count: paused })}</p>}
    </section>
  );
}

/** Distinguishes two webhooks with the same URL. */
function Origin({ webhook: { userId, createdAt } }: { readonly webhook: OutgoingWebhook }) {
  const t = useT();
  const name = isolateName(useName(userId));
  const when = useDates().dateTime(new Date(createdAt));
  return (
    <p className="text-fine text-ink-faint">
      <Sentence text={t("outgoing.origin", { name, when })} />
    </p>
  );
}

function Paused({
  webhook: { paused },
  confirm,
}: {
  readonly webhook: OutgoingWebhook;
  readonly confirm: ChangeButton;
}) {
  const mayConfirm = usePermission("add_webhooks");
  const t = useT();
  return (
    <div className="space-y-1 pb-2 text-fine">
      <p className="text-danger">
        {t(paused === "gone" ? "outgoing.paused.gone" : "outgoing.paused")}
      </p>
      {mayConfirm && (
        <>
          <p className="text-ink-faint">{t("outgoing.confirm.hint")}</p>
          <Button size="small" {...confirm}>
            {t("outgoing.confirm")}
          </Button>
        </>
      )}
    </div>
  );
}

/** Shows a webhook's last error and its undelivered events, if any. */
function DeliveryFailures({
  webhook: { error, untold },
  retry,
}: {
  readonly webhook: OutgoingWebhook;
  readonly retry: ChangeButton;
}) {
  const t = useT();
  return (
    <>
      {error !== undefined && <LastError error={error} />}
      {untold > 0 && (
        <div className="flex flex-wrap gap-x-2 text-fine text-ink-faint">
          <span>{t("outgoing.undelivered", { count: untold })}</span>
          <button
            type="button"
            aria-disabled={retry.busy}
            onClick={retry.onClick}
            className="underline aria-disabled:opacity-50"
          >
            {t("outgoing.retry")}
          </button>
        </div>
      )}
    </>
  );
}

/** The server reports a rejection as the status and the response body, and others as English text. */
function LastError({ error }: { readonly error: string }) {
  const t = useT();
  const [, status, detail = error] = /^(\d{3})(?: |$)(.*)/s.exec(error) ?? [];
  return (
    <div className="text-fine wrap-anywhere">
      <p className="text-danger">
        {status === undefined ? t("outgoing.failed") : t("outgoing.failed.status", { status })}
      </p>
      {detail !== "" && (
        <p translate="no" dir="auto" className="font-mono text-xs text-ink-soft">
          {detail}
        </p>
      )}
    </div>
  );
}

/** Asks for the webhook URL, then shows the signing secret once. */
function AddWebhookDialog({ roomId, onAdded, onClose }: AddWebhookProps<OutgoingWebhook>) {
  const t = useT();
  const { api } = useChat().client;
  const [url, setUrl] = useState("");
  const add = async () => {
    const webhook = await api.addOutgoingWebhook(roomId, url.trim());
    onAdded(webhook);
    return [
      { label: t("outgoing.secret"), hint: t("outgoing.secret.hint"), value: webhook.secret },
    ];
  };
  return (
    <IntegrationDialog
      title={t("outgoing.add")}
      hint={t("outgoing.hint")}
      isValid={url.trim() !== ""}
      onAdd={add}
      onClose={onClose}
    >
      <UrlField data-autofocus label={t("webhooks.url")} value={url} onChange={setUrl} />
    </IntegrationDialog>
  );
}
