import { useChat } from "@kodama/chat";
import type { LegalHold } from "@kodama/client";
import { Button, Empty, ErrorNotice, Setting } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { ConfirmDialog, LoadStatus, useAction, useLoad } from "@kodama/ui/requests";
import { useState } from "react";
import { downloadFile } from "../../browser/download";

/** Lists the active legal holds. Each can be exported or released. */
export default function LegalHolds() {
  const t = useT();
  const { api } = useChat().client;
  const loaded = useLoad((signal) => api.admin.holds({ signal }), [api]);
  const holds = loaded.value ?? [];
  const [ending, setEnding] = useState<LegalHold>();
  const saving = useAction();

  if (loaded.value?.length === 0) {
    return <Empty title={t("hold.none")} hint={t("hold.none.hint")} />;
  }
  const name = (hold: LegalHold) => hold.name || t("room.unnamed");
  return (
    <div className="divide-y divide-line">
      {saving.error !== null && <ErrorNotice>{saving.error}</ErrorNotice>}
      <LoadStatus of={loaded} />
      {holds.map((hold) => (
        <Setting key={hold.holdId} label={name(hold)} hint={hold.reason}>
          <Button
            busy={saving.busy}
            onClick={() =>
              void saving.run(async () =>
                downloadFile(
                  `kodama-hold-${hold.holdId}.zip`,
                  await api.admin.archiveOfHold(hold.holdId),
                ),
              )
            }
          >
            {t("hold.save")}
          </Button>
          <Button kind="quietDanger" onClick={() => setEnding(hold)}>
            {t("hold.release")}
          </Button>
        </Setting>
      ))}
      {ending !== undefined && (
        <ConfirmDialog
          title={t("hold.release.title", { name: name(ending) })}
          hint={t("hold.release.hint")}
          action={t("hold.release")}
          onClose={() => setEnding(undefined)}
          onConfirm={() => api.admin.releaseHold(ending.holdId).then(loaded.reload)}
        />
      )}
    </div>
  );
}
