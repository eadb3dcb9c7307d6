import { useChat } from "@kodama/chat";
import { Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { FormDialog } from "@kodama/ui/requests";
import { isRoomName } from "@kodama/ui/text";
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
