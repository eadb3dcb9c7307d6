import type { FormEvent, ReactNode } from "react";
import { useT } from "../i18n/i18n";
import { Button } from "../ui/Button";
import { Dialog, DialogActions, DialogBody } from "../ui/Dialog";
import { ErrorNotice } from "../ui/Notice";
import { useAction } from "./useAction";

/** A dialog with a form. It closes when `onSubmit` succeeds, and otherwise keeps the input. */
export function FormDialog({
  title,
  hint,
  action,
  kind = "primary",
  keepsInput,
  isUnsaved,
  isValid,
  onSubmit,
  onClose,
  children,
}: {
  readonly title: string;
  readonly hint?: string | undefined;
  /** The label of the submit button. */
  readonly action: string;
  readonly kind?: "primary" | "danger";
  /** Whether the owner stores the input, so that closing loses nothing. */
  readonly keepsInput?: boolean | undefined;
  /** Replaces the check of the text fields, for input that is not in one. */
  readonly isUnsaved?: () => boolean;
  readonly isValid: boolean;
  /** Resolves to false to keep the dialog open, after showing an error beside a field. */
  readonly onSubmit: () => Promise<unknown>;
  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  const t = useT();
  const saving = useAction();
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (isValid) {
      // Enter in a `MessageField` submits the form without a click on the busy button.
      void saving.run(async () => (await onSubmit()) !== false && onClose(), "submit");
    }
  };
  return (
    <Dialog
      open
      onClose={onClose}
      title={title}
      hint={hint}
      keepsInput={keepsInput}
      isUnsaved={isUnsaved}
    >
      <form onSubmit={submit} className="flex min-h-0 flex-col">
        <DialogBody>
          <div className="space-y-4">{children}</div>
        </DialogBody>
        {saving.error !== null && (
          <div className="px-5 pt-2">
            <ErrorNotice>{saving.error}</ErrorNotice>
          </div>
        )}
        <DialogActions>
          <Button onClick={onClose}>{t("app.cancel")}</Button>
          <Button kind={kind} type="submit" busy={saving.busy} disabled={!isValid}>
            {action}
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}
