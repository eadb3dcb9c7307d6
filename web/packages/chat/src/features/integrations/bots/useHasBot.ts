import { useMemo } from "react";
import { useChatState } from "../../../chat/context";

/** Whether a room may have a bot. If only some of its members are loaded, every known bot counts. */
export function useHasBot(roomId: string): boolean {
  const candidates = useChatState(({ members, users }) => {
    const list = members.get(roomId);
    return list && (list.complete ? list.byId : users);
  });
  return useMemo(() => [...(candidates?.values() ?? [])].some(({ bot }) => bot), [candidates]);
}
