import type { LaterRoute } from "@kodama/ui/browser";
import SavedPage from "../features/saved/SavedPage";
import { TasksPage } from "../features/saved/TasksPage";
import ScheduledMessages from "../features/scheduled/ScheduledMessages";
import { ListConversation } from "./ListConversation";

/** The Later page: scheduled and saved messages, or tasks and approvals. */
export default function SavedPane({ route: { filter, context } }: { readonly route: LaterRoute }) {
  return filter === "tasks" ? (
    <TasksPage context={context} Detail={ListConversation} />
  ) : (
    <SavedPage context={context} Detail={ListConversation} scheduledSlot={<ScheduledMessages />} />
  );
}
