import { Button, Dialog, DialogActions, DialogBody } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { ConfirmDialog } from "@kodama/ui/requests";
import { useState } from "react";

type Messages = "keep" | "delete";

/** Asks what to do with a removed user's messages, then asks for confirmation. */
export function RemoveUserDialog({
  name,
  onClose,
  onRemove,
}: {
  readonly name: string;
  readonly onClose: () => void;
  readonly onRemove: (messages: Messages) => Promise<unknown>;
}) {
  const t = useT();
  const [messages, setMessages] = useState<Messages>("keep");
  const [isConfirming, setConfirming] = useState(false);
  if (isConfirming) {
    return (
      <ConfirmDialog
        title={t("admin.erase.sure", { name })}
        hint={t(`admin.erase.sure.${messages}`)}
        action={t("admin.erase")}
        onClose={onClose}
        onConfirm={() => onRemove(messages)}
      />
    );
  }
  return (
    <Dialog
      open
      onClose={onClose}
      title={t("admin.erase.title", { name })}
      hint={t("admin.erase.hint")}
    >
      <DialogBody>
        <fieldset>
          <legend className="font-semibold">{t("admin.erase.messages")}</legend>
          {(["keep", "delete"] as const).map((value) => (
            <label key={value} className="flex items-start gap-3 py-2">
              <input
                type="radio"
                name="messages"
                checked={messages === value}
                onChange={() => setMessages(value)}
                className="mt-0.5 size-4.5 shrink-0 accent-ink"
              />
              <span>
                <span className="block">{t(`admin.erase.${value}`)}</span>
                <span className="phrases block text-fine text-ink-faint">
                  {t(`admin.erase.${value}.hint`)}
                </span>
              </span>
            </label>
          ))}
        </fieldset>
      </DialogBody>
      <DialogActions>
        <Button onClick={onClose}>{t("app.cancel")}</Button>
        <Button kind="danger" onClick={() => setConfirming(true)}>
          {t("admin.erase.next")}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
