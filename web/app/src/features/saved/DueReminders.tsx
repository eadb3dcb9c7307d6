import { useChat } from "@kodama/react/internal/chat/context";
import { useServerList } from "@kodama/react/internal/chat/store/serverList";
import { lazyComponent } from "@kodama/react/internal/ui/lazy";
import { Suspense } from "react";

const ReminderBanner = lazyComponent(() => import("./ReminderBanner"));

/** Loads the reminder banner when a reminder is due. */
export function DueReminders() {
  const due = useServerList(useChat().saved.list, (saved) =>
    saved.find(({ remindedAt }) => remindedAt),
  );
  return <Suspense>{due && <ReminderBanner message={due} />}</Suspense>;
}
