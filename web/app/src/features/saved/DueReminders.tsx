import { useChat, useServerList } from "@kodama/chat";
import { lazyComponent } from "@kodama/ui";
import { Suspense } from "react";

const ReminderBanner = lazyComponent(() => import("./ReminderBanner"));

/** Loads the reminder banner when a reminder is due. */
export function DueReminders() {
  const due = useServerList(useChat().saved.list, (saved) =>
    saved.find(({ remindedAt }) => remindedAt),
  );
  return <Suspense>{due && <ReminderBanner message={due} />}</Suspense>;
}
