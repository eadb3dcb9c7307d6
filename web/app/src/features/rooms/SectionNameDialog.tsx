import { useState } from "react";
import { useChat } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { FormDialog } from "../../requests/FormDialog";
import { isRoomName } from "../../text/validation";
import { Field } from "../../ui/Field";
import { changeLayout, type LayoutChange } from "./sidebarChanges";
import { useSidebarLayout } from "./sidebarLayout";

/** Asks for the name of a new or an existing sidebar section. */
export function SectionNameDialog({
  current = "",
  change,
  onClose,
}: {
  readonly current?: string;
  readonly change: (name: string) => LayoutChange;
  readonly onClose: () => void;
}) {
  const t = useT();
  const chat = useChat();
  const [text, setText] = useState(current);
  const name = text.trim();
  const isTaken = useSidebarLayout().sections.some(
    (section) => section.name === name && name !== current,
  );
  return (
    <FormDialog
      title={t(current ? "section.rename" : "section.new")}
      action={t("app.save")}
      isValid={isRoomName(name) && !isTaken}
      onSubmit={() => changeLayout(chat, change(name))}
      onClose={onClose}
    >
      <Field
        data-autofocus
        label={t("create.name")}
        value={text}
        autoComplete="off"
        onChange={(event) => setText(event.target.value)}
        error={isTaken ? t("section.taken") : undefined}
      />
    </FormDialog>
  );
}
