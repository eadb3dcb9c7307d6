import type { Listener, Room } from "@kodama/client";
import { useCallback, useState } from "react";
import { useChat } from "../../../chat/context";
import { useT } from "../../../i18n/i18n";
import { Button } from "../../../ui/Button";
import { AddressField, ProgramDialog } from "../IntegrationDialog";
import { Program, ProgramSection, usePrograms } from "../IntegrationList";

/** The programs that hear what is said in the room, for who looks after it. */
export function Listeners({ room: { roomId } }: { readonly room: Room }) {
  const t = useT();
  const { api } = useChat().client;
  const listeners = usePrograms<Listener>(useCallback(() => api.listeners(roomId), [api, roomId]));
  const [adding, setAdding] = useState(false);
  return (
    <>
      <ProgramSection
        title={t("listeners.title")}
        add={t("listeners.add")}
        programs={listeners}
        onAdd={() => setAdding(true)}
      >
        {(listener) => (
          <Program
            key={listener.listenerId}
            name={new URL(listener.url).host}
            end={t("webhooks.end")}
            onEnd={() => listeners.change(() => api.removeListener(roomId, listener.listenerId))}
          >
            <Troubles
              listener={listener}
              onAgain={() => listeners.change(() => api.tellAgain(roomId, listener.listenerId))}
            />
            {listener.paused !== undefined && (
              <Paused
                listener={listener}
                onConfirm={() =>
                  listeners.change(() => api.confirmListener(roomId, listener.listenerId))
                }
              />
            )}
          </Program>
        )}
      </ProgramSection>
      {adding && (
        <Adding roomId={roomId} onAdded={listeners.added} onClose={() => setAdding(false)} />
      )}
    </>
  );
}

/** Shows a plain member that the room has outgoing webhooks; renders nothing when it has none. */
export function ListenersNotice({ room: { roomId } }: { readonly room: Room }) {
  const t = useT();
  const { api } = useChat().client;
  const { items = [] } = usePrograms(
    useCallback(async () => (await api.integrations(roomId)).outgoingWebhooks, [api, roomId]),
  );
  const paused = items.filter((item) => item.paused !== undefined).length;
  const active = items.length - paused;
  return items.length === 0 ? null : (
    <section aria-label={t("listeners.title")} className="space-y-1 px-5 pt-3 text-sm">
      <h3 className="font-bold">{t("listeners.title")}</h3>
      {active > 0 && <p>{t("listeners.notice.active", { count: active })}</p>}
      {paused > 0 && <p>{t("listeners.notice.paused", { count: paused })}</p>}
    </section>
  );
}

/** Shows the whole URL, because the admin has to decide whether to trust it. */
function Paused({
  listener: { paused, url },
  onConfirm,
}: {
  readonly listener: Listener;
  readonly onConfirm: () => void;
}) {
  const t = useT();
  return (
    <div className="space-y-1 pb-2 text-fine">
      <p className="text-danger">
        {t(paused === "gone" ? "listeners.paused.gone" : "listeners.paused")}
      </p>
      <p translate="no" className="wrap-anywhere">
        {url}
      </p>
      <p className="text-ink-faint">{t("listeners.confirm.hint")}</p>
      <Button size="small" onClick={onConfirm}>
        {t("listeners.confirm")}
      </Button>
    </div>
  );
}

/** What it did not take, if anything. */
function Troubles({
  listener: { error, untold },
  onAgain,
}: {
  readonly listener: Listener;
  readonly onAgain: () => void;
}) {
  const t = useT();
  return (
    <>
      {error !== undefined && (
        <p translate="no" className="text-fine wrap-anywhere text-danger">
          {error}
        </p>
      )}
      {untold > 0 && (
        <div className="flex flex-wrap gap-x-2 text-fine text-ink-faint">
          <span>{t("listeners.untold", { count: untold })}</span>
          <button type="button" onClick={onAgain} className="underline">
            {t("listeners.again")}
          </button>
        </div>
      )}
    </>
  );
}

/** Asks for an address, and shows the secret once. */
function Adding({
  roomId,
  onAdded,
  onClose,
}: {
  readonly roomId: string;
  readonly onAdded: (listener: Listener) => void;
  readonly onClose: () => void;
}) {
  const t = useT();
  const { api } = useChat().client;
  const [url, setUrl] = useState("");
  const add = async () => {
    const listener = await api.addListener(roomId, url.trim());
    onAdded(listener);
    return [
      { label: t("listeners.secret"), hint: t("listeners.secret.hint"), value: listener.secret },
    ];
  };
  return (
    <ProgramDialog
      title={t("listeners.add")}
      hint={t("listeners.hint")}
      isValid={url.trim() !== ""}
      onAdd={add}
      onClose={onClose}
    >
      <AddressField data-autofocus label={t("webhooks.url")} value={url} onChange={setUrl} />
    </ProgramDialog>
  );
}
