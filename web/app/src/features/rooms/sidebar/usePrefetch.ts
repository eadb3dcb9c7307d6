import { useEffect } from "react";
import { useChat, useChatState } from "../../../chat/context";

/** Lets the open room load first, and skips rooms that the user only passes. */
const DELAY_MS = 2_000;

/** Fetches the messages of the room that the user is likely to open next, unless they are retained. */
export function usePrefetch(roomId: string | undefined): void {
  const { timelines } = useChat();
  const isOnline = useChatState(({ connection }) => connection.status === "online");
  useEffect(() => {
    const timer = setTimeout(() => {
      if (roomId && isOnline && !document.hidden && !timelines.cache.has(roomId)) {
        timelines.cache.prefetch(roomId).catch(() => undefined); // Opening the room tries again.
      }
    }, DELAY_MS);
    return () => clearTimeout(timer);
  }, [timelines, roomId, isOnline]);
}
