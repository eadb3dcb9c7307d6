import { useMemo } from "react";
import { useChatState } from "../../../chat/context";

/** Whether a bot is among the loaded members of a room. */
export function useHasBot(roomId: string): boolean {
  const members = useChatState((state) => state.members.get(roomId)?.byId);
  return useMemo(() => [...(members?.values() ?? [])].some(({ bot }) => bot), [members]);
}
