import type { RoomRoute } from "@kodama/ui/browser";
import SavedPage from "../features/saved/SavedPage";
import ScheduledMessages from "../features/scheduled/ScheduledMessages";
import { ListConversation } from "./ListConversation";

/** The Later page: scheduled and saved messages. */
export default function SavedPane({ context }: { readonly context: RoomRoute | undefined }) {
  return (
    <SavedPage context={context} Detail={ListConversation} scheduledSlot={<ScheduledMessages />} />
  );
}
