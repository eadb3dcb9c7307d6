import { useChat, useChatState } from "@kodama/chat";
import { useEffect } from "react";

/** Lets the open room load first, and skips rooms that the user only passes. */
const DELAY_MS = 2_000;

/**
 * Fetches the messages of the room that the user is likely to open next, unless they are retained.
 * It skips a room after a mention of many users, whose apps would all fetch it at once.
 */
export function usePrefetch(roomId: string | undefined): void {
  const { timelines, wideMentions } = useChat();
  const isOnline = useChatState(({ connection }) => connection.status === "online");
  useEffect(() => {
    const timer = setTimeout(() => {
      const isNeeded = roomId && !timelines.cache.has(roomId) && !wideMentions.hasArrivedIn(roomId);
      if (isNeeded && isOnline && !document.hidden) {
        timelines.cache.prefetch(roomId).catch(() => undefined); // Opening the room tries again.
      }
    }, DELAY_MS);
    return () => clearTimeout(timer);
  }, [timelines, wideMentions, roomId, isOnline]);
}
