import { useT } from "@kodama/react/internal/i18n/i18n";
import TimeDialog from "@kodama/react/internal/requests/TimeDialog";
import { TextAreaField } from "@kodama/react/internal/ui/TextAreaField";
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
