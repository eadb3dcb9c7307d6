import { useChatState } from "@kodama/react/internal/chat/context";
import { inboxCount } from "./badge";

export function useInboxCount(): number {
  return useChatState(({ rooms }) => inboxCount(rooms.values()));
}
