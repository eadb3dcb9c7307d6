import { Button, Dialog, DialogActions } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";

/** Asks whether to post text that looks like a command. A repeated Enter does not post it. */
export function SendAsMessageDialog({
  reason,
  suggestion,
  onSend,
  onClose,
}: {
  readonly reason: string;
  /** The name of a similar command. */
  readonly suggestion: string | undefined;
  readonly onSend: () => void;
  readonly onClose: () => void;
}) {
  const t = useT();
  const send = () => {
    onSend();
    onClose();
  };
  return (
    <Dialog
      open
      onClose={onClose}
      title={t("slash.confirm")}
      hint={suggestion ? `${reason} ${t("slash.suggestion", { name: `/${suggestion}` })}` : reason}
    >
      <DialogActions>
        <Button data-autofocus onClick={onClose}>
          {t("dialog.keep")}
        </Button>
        <Button kind="primary" onClick={send}>
          {t("slash.send")}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
