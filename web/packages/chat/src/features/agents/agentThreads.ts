import type { AgentThread } from "@kodama/client";
import { createStore, useStore } from "zustand";
import { useChat, useChatState } from "../../chat/context";
import { perChat } from "../../chat/perChat";

/** The threads of each open room and thread panel. */
export const shownOf = perChat(() =>
  createStore<Readonly<Record<string, readonly AgentThread[]>>>(() => ({})),
);

export const keyOf = (roomId: string, rootSeq = 0) => `${roomId}/${rootSeq}`;

/** Returns a thread's title and status, if `useAgentThreads` has loaded them. */
export function useAgentThread(roomId: string, rootSeq: number): AgentThread | undefined {
  const blocked = useChatState((state) => state.blocked);
  return useStore(shownOf(useChat()), (shown) =>
    (shown[keyOf(roomId, rootSeq)] ?? shown[keyOf(roomId)])?.find(
      ({ threadSeq, userId }) => threadSeq === rootSeq && !blocked.has(userId),
    ),
  );
}
