import { Button, Dialog, DialogActions, DialogBody, ErrorNotice, Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { type FormEvent, useState } from "react";

/** Confirms deleting a room. The user must type its name, because deletion affects all members. */
export function DeleteRoomDialog({
  name,
  onClose,
  onDelete,
}: {
  readonly name: string;
  readonly onClose: () => void;
  readonly onDelete: () => Promise<unknown>;
}) {
  const t = useT();
  const [typed, setTyped] = useState("");
  const deleting = useAction();
  const same = typed.normalize("NFKC").trim() === name.normalize("NFKC").trim();
  const submit = async (event: FormEvent) => {
    event.preventDefault();
    if (same && (await deleting.run(onDelete))) {
      onClose();
    }
  };
  return (
    <Dialog
      open
      onClose={onClose}
      title={t("admin.delete.title", { name })}
      hint={t("admin.delete.hint")}
    >
      <form onSubmit={(event) => void submit(event)} noValidate>
        <DialogBody>
          <Field
            data-autofocus
            label={t("adminRooms.delete.type", { name })}
            value={typed}
            autoComplete="off"
            onChange={(event) => setTyped(event.target.value)}
          />
          {deleting.error !== null && <ErrorNotice>{deleting.error}</ErrorNotice>}
        </DialogBody>
        <DialogActions>
          <Button onClick={onClose}>{t("app.cancel")}</Button>
          <Button kind="danger" type="submit" busy={deleting.busy} disabled={!same}>
            {t("admin.delete")}
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}
