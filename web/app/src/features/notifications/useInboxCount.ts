import { useChatState } from "@kodama/chat";
import { inboxCount } from "./badge";

export function useInboxCount(): number {
  return useChatState(({ rooms }) => inboxCount(rooms.values()));
}
