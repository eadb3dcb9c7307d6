import { useChat } from "@kodama/react/internal/chat/context";
import { useT } from "@kodama/react/internal/i18n/i18n";
import { FormDialog } from "@kodama/react/internal/requests/FormDialog";
import { isRoomName } from "@kodama/react/internal/text/validation";
import { Field } from "@kodama/react/internal/ui/Field";
import { useState } from "react";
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
