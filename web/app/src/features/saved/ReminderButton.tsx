import type { Message } from "@kodama/client";
import { IconButton, lazyComponent } from "@kodama/ui";
import { AlarmClock } from "lucide-react";
import { Suspense, useState } from "react";

const ReminderDialog = lazyComponent(() => import("@kodama/chat/messages/ReminderDialog"));

/** Opens the reminder dialog. The dialog keeps its message if `message` changes meanwhile. */
export function ReminderButton({
  message,
  label,
}: {
  readonly message: Message;
  readonly label: string;
}) {
  const [opened, setOpened] = useState<Message | null>(null);
  return (
    <>
      <IconButton label={label} onClick={() => setOpened(message)}>
        <AlarmClock size={18} aria-hidden="true" />
      </IconButton>
      <Suspense>
        {opened && <ReminderDialog message={opened} onClose={() => setOpened(null)} />}
      </Suspense>
    </>
  );
}
