import { useChat } from "@kodama/chat";
import { Button, Dialog, DialogActions, DialogBody, ErrorNotice, Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { type FormEvent, useState } from "react";

const MAX_REASON_LENGTH = 500;

/** Places a legal hold on a room or on a user's messages. */
export function LegalHoldDialog({
  of,
  name,
  onPlaced,
  onClose,
}: {
  readonly of: { readonly roomId: string } | { readonly userId: string };
  readonly name: string;
  readonly onPlaced: () => void;
  readonly onClose: () => void;
}) {
  const t = useT();
  const { api } = useChat().client;
  const [reason, setReason] = useState("");
  const holding = useAction();
  const submit = async (event: FormEvent) => {
    event.preventDefault();
    if (await holding.run(() => api.admin.hold({ ...of, reason: reason.trim() }))) {
      onPlaced();
      onClose();
    }
  };
  return (
    <Dialog
      open
      onClose={onClose}
      title={t("hold.make.title", { name })}
      hint={t("hold.make.hint")}
    >
      <form onSubmit={(event) => void submit(event)}>
        <DialogBody>
          <Field
            data-autofocus
            label={t("hold.reason")}
            value={reason}
            maxLength={MAX_REASON_LENGTH}
            autoComplete="off"
            onChange={(event) => setReason(event.target.value)}
          />
          {holding.error !== null && <ErrorNotice>{holding.error}</ErrorNotice>}
        </DialogBody>
        <DialogActions>
          <Button onClick={onClose}>{t("app.cancel")}</Button>
          <Button kind="primary" type="submit" busy={holding.busy} disabled={reason.trim() === ""}>
            {t("hold.make")}
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}
