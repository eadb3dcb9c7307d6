import { useT } from "../i18n/i18n";
import { Button } from "../ui/Button";
import { Dialog, DialogActions, DialogBody } from "../ui/Dialog";
import { ErrorNotice } from "../ui/Notice";
import { useAction } from "./useAction";

/** A confirmation dialog for actions that cannot easily be undone. */
export function ConfirmDialog({
  title,
  hint,
  action,
  onClose,
  onConfirm,
}: {
  readonly title: string;
  readonly hint: string;
  /** The label of the confirm button. */
  readonly action: string;
  readonly onClose: () => void;
  readonly onConfirm: () => Promise<unknown>;
}) {
  const t = useT();
  const confirmation = useAction();
  return (
    <Dialog open onClose={onClose} title={title} hint={hint}>
      {confirmation.error !== null && (
        <DialogBody>
          <ErrorNotice>{confirmation.error}</ErrorNotice>
        </DialogBody>
      )}
      <DialogActions>
        <Button onClick={onClose}>{t("app.cancel")}</Button>
        <Button
          kind="danger"
          busy={confirmation.busy}
          onClick={() => void confirmation.run(onConfirm).then((done) => done && onClose())}
        >
          {action}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
