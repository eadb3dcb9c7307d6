import { Suspense } from "react";
import { useChat } from "../../chat/context";
import { useServerList } from "../../chat/store/serverList";
import { lazyComponent } from "../../ui/lazy";

const ReminderBanner = lazyComponent(() => import("./ReminderBanner"));

/** Loads the reminder banner when a reminder is due. */
export function DueReminders() {
  const due = useServerList(useChat().saved.list, (saved) =>
    saved.find(({ remindedAt }) => remindedAt),
  );
  return <Suspense>{due && <ReminderBanner message={due} />}</Suspense>;
}
