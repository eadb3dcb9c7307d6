import type { Room } from "@kodama/client";
import { isAttending } from "@kodama/ui/browser";
import { useEffect } from "react";
import { useChat } from "../../chat/context";

const INTERVAL_MS = 5_000;

/**
 * Polls a previewed channel, because the server sends no frames to non-members. The timeline follows
 * the room's position, and a channel that has become private leaves the store.
 */
export function usePreviewRefresh({ roomId, lastRev }: Room, isEnabled: boolean): void {
  const chat = useChat();
  useEffect(() => {
    if (!isEnabled) {
      return;
    }
    const refresh = () => isAttending() && void chat.rooms.loadOne(roomId);
    refresh();
    const timer = setInterval(refresh, INTERVAL_MS);
    return () => clearInterval(timer);
  }, [chat, roomId, isEnabled]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new revision may change quoted messages
  useEffect(() => () => chat.messageCache.invalidateRoom(roomId), [chat, roomId, lastRev]);
}
