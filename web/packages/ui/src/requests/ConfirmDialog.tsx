import type { ReactNode } from "react";
import { useT } from "../i18n/i18n";
import { Button } from "../ui/Button";
import { Dialog, DialogActions, DialogBody } from "../ui/Dialog";
import { ErrorNotice } from "../ui/Notice";
import type { describeError } from "./errors";
import { useAction } from "./useAction";

export interface Confirmation {
  /** The question, which names what is affected. */
  readonly title: string;
  /** The consequence. */
  readonly hint: string;
  readonly describeError?: typeof describeError | undefined;
  readonly onConfirm: () => unknown;
}

/** A confirmation dialog for actions that cannot easily be undone. */
export function ConfirmDialog({
  title,
  hint,
  action,
  describeError,
  onClose,
  onConfirm,
  children,
}: Confirmation & {
  /** The label of the confirm button. */
  readonly action: string;
  readonly onClose: () => void;
  /** Further consequences. */
  readonly children?: ReactNode;
}) {
  const t = useT();
  const confirmation = useAction(describeError);
  const confirm = async () => {
    if (await confirmation.run(async () => onConfirm())) {
      onClose();
    }
  };
  return (
    <Dialog open onClose={onClose} title={title} hint={hint}>
      {children && <DialogBody>{children}</DialogBody>}
      {confirmation.error !== null && (
        <DialogBody>
          <ErrorNotice>{confirmation.error}</ErrorNotice>
        </DialogBody>
      )}
      <DialogActions>
        <Button onClick={onClose}>{t("app.cancel")}</Button>
        <Button kind="danger" busy={confirmation.busy} onClick={() => void confirm()}>
          {action}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
