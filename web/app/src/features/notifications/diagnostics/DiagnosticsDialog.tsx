import type { MessageDelivery } from "@kodama/client";
import { useCallback, useEffect, useState } from "react";
import { navigate } from "../../../browser/router";
import { useChat } from "../../../chat/context";
import { useT } from "../../../i18n/i18n";
import { useAction } from "../../../requests/useAction";
import { Button } from "../../../ui/Button";
import { Dialog, DialogActions, DialogBody } from "../../../ui/Dialog";
import { ErrorNotice } from "../../../ui/Notice";
import { DeliveryReport } from "./DeliveryReport";

/** Answers "Why was I not notified?" for one message. */
export default function DiagnosticsDialog({
  roomId,
  seq,
  onClose,
}: {
  readonly roomId: string;
  readonly seq: number;
  readonly onClose: () => void;
}) {
  const t = useT();
  const { api } = useChat().client;
  const [delivery, setDelivery] = useState<MessageDelivery>();
  const { run, busy, error } = useAction();
  const load = useCallback(
    () => void run(async () => setDelivery(await api.messageDelivery(roomId, seq))),
    [api, roomId, seq, run],
  );
  useEffect(load, [load]);
  return (
    <Dialog open onClose={onClose} title={t("diagnostics.title")}>
      <DialogBody>
        <div aria-live="polite" aria-busy={busy}>
          {delivery && <DeliveryReport delivery={delivery} />}
        </div>
        {error !== null && <ErrorNotice>{error}</ErrorNotice>}
      </DialogBody>
      <DialogActions>
        <Button busy={busy} onClick={load}>
          {t("diagnostics.refresh")}
        </Button>
        <Button onClick={() => navigate({ page: "settings" })}>{t("diagnostics.settings")}</Button>
      </DialogActions>
    </Dialog>
  );
}
