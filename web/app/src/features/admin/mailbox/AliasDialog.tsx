import { useChat } from "@kodama/chat";
import { ProblemError, type RoomAddress } from "@kodama/client";
import { Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { FormDialog } from "@kodama/ui/requests";
import { useState } from "react";

/** Assigns, changes or removes the alias of a room's email address. */
export function AliasDialog({
  title,
  address: { alias: saved = "", ...address },
  onSaved,
  onClose,
}: {
  readonly title: string;
  readonly address: RoomAddress;
  readonly onSaved: (address: RoomAddress) => void;
  readonly onClose: () => void;
}) {
  const t = useT();
  const { admin } = useChat().client.api;
  const [typed, setTyped] = useState(saved);
  const [rejection, setRejection] = useState<string>();
  const alias = typed.trim().toLowerCase();
  const save = async () => {
    try {
      await (alias === ""
        ? admin.removeMailboxAlias(address.addressId)
        : admin.setMailboxAlias(address.addressId, { alias }));
    } catch (error) {
      if (error instanceof ProblemError && [409, 422].includes(error.status)) {
        setRejection(error.status === 409 ? t("mailbox.alias.taken") : error.detail);
        return false;
      }
      throw error;
    }
    onSaved(alias === "" ? address : { ...address, alias });
    return true;
  };
  return (
    <FormDialog
      title={title}
      action={t("app.save")}
      isValid={alias !== saved}
      onSubmit={save}
      onClose={onClose}
    >
      <Field
        data-autofocus
        type="email"
        autoComplete="off"
        placeholder="support@example.com"
        label={t("mailbox.alias")}
        hint={t("mailbox.alias.hint")}
        error={rejection}
        value={typed}
        onChange={(event) => {
          setTyped(event.target.value);
          setRejection(undefined);
        }}
      />
    </FormDialog>
  );
}
