import { Button, ErrorNotice } from "@kodama/ui";
import { useDates, useT } from "@kodama/ui/i18n";
import { TimeDialog, useAction } from "@kodama/ui/requests";
import { useChat } from "../../../chat/context";
import { setReminder } from "../reminders";
import type { MessageDialogProps } from "./openDialog";

/** Sets, changes or removes the reminder for a message. */
export default function ReminderDialog({ message, onClose }: MessageDialogProps) {
  const t = useT();
  const dates = useDates();
  const chat = useChat();
  const removal = useAction();
  const current = chat.saved.list.items.find(
    ({ messageId }) => messageId === message.messageId,
  )?.remindAt;
  const submit = async (at: Date) => {
    await setReminder(chat, message, at);
    chat.notify(t("reminder.at", { when: dates.dateTime(at) }));
  };
  return (
    <TimeDialog
      title={t("reminder.open")}
      action={t("reminder.set")}
      initial={current ? new Date(current) : undefined}
      onSubmit={submit}
      onClose={onClose}
    >
      {current !== undefined && (
        <Button
          size="small"
          busy={removal.busy}
          onClick={() => void removal.run(() => setReminder(chat, message, null).then(onClose))}
        >
          {t("reminder.remove")}
        </Button>
      )}
      {removal.error !== null && <ErrorNotice>{removal.error}</ErrorNotice>}
    </TimeDialog>
  );
}
