import { useChat } from "@kodama/chat";
import { Button, Dialog, DialogActions, DialogBody } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useLoad } from "@kodama/ui/requests";
import { navigate } from "../../../browser/router";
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
  const loaded = useLoad(
    (signal) => api.messageDelivery(roomId, seq, { signal }),
    [api, roomId, seq],
  );
  const { value: delivery, loading: busy } = loaded;
  return (
    <Dialog open onClose={onClose} title={t("diagnostics.title")}>
      <DialogBody>
        <div aria-live="polite" aria-busy={busy}>
          {delivery && <DeliveryReport delivery={delivery} />}
        </div>
        <LoadStatus of={loaded} quiet />
      </DialogBody>
      <DialogActions>
        <Button busy={busy} onClick={loaded.reload}>
          {t("diagnostics.refresh")}
        </Button>
        <Button onClick={() => navigate({ page: "settings" })}>{t("diagnostics.settings")}</Button>
      </DialogActions>
    </Dialog>
  );
}
