import { useChatState } from "../../chat/context";

function useTotal(field: "unreadMentions" | "unreadThreads"): number {
  return useChatState(({ rooms }) =>
    [...rooms.values()].reduce((sum, room) => sum + (room[field] ?? 0), 0),
  );
}

/** The number of unread mentions, and of followed threads with unread replies. */
export function useUnreadActivity(): { readonly mentions: number; readonly threads: number } {
  return { mentions: useTotal("unreadMentions"), threads: useTotal("unreadThreads") };
}
