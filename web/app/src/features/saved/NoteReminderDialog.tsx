import { TextAreaField } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { TimeDialog } from "@kodama/ui/requests";
import { useState } from "react";
import type { Reminder } from "./parseReminder";

/** Asks for the time and the text of a reminder that belongs to no message yet. */
export function NoteReminderDialog({
  initial,
  onSubmit,
  onClose,
}: {
  readonly initial: Reminder;
  readonly onSubmit: (text: string, at: Date) => Promise<void>;
  readonly onClose: () => void;
}) {
  const t = useT();
  const [text, setText] = useState(initial.text);
  return (
    <TimeDialog
      title={t("reminder.open")}
      action={t("reminder.set")}
      initial={initial.at}
      onSubmit={(at) => onSubmit(text.trim() || t("reminder.title"), at)}
      onClose={onClose}
    >
      <TextAreaField
        label={t("reminder.note")}
        rows={2}
        value={text}
        onChange={({ target }) => setText(target.value)}
      />
    </TimeDialog>
  );
}
