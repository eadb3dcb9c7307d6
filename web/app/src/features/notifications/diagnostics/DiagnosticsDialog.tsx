import { useChat } from "@kodama/react/internal/chat/context";
import { useT } from "@kodama/react/internal/i18n/i18n";
import { LoadStatus } from "@kodama/react/internal/requests/LoadStatus";
import { useLoad } from "@kodama/react/internal/requests/useLoad";
import { Button } from "@kodama/react/internal/ui/Button";
import { Dialog, DialogActions, DialogBody } from "@kodama/react/internal/ui/Dialog";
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
