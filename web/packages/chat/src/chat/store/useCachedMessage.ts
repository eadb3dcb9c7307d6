import type { Message } from "@kodama/client";
import { useEffect } from "react";
import { useStore } from "zustand";
import { useChat } from "../context";
import { keyOf } from "./messageCache";

/**
 * Returns the current state of a message in any room: undefined while loading, null if it does not
 * exist.
 */
export function useCachedMessage(
  roomId: string,
  seq: number,
  mode?: "batched",
): Message | null | undefined {
  const { messageCache } = useChat();
  const known = useStore(messageCache.entries);
  // Runs after every cache change, because a stale message must be requested again.
  // biome-ignore lint/correctness/useExhaustiveDependencies: another map is a reason to ask
  useEffect(
    () => messageCache.request(roomId, seq, mode),
    [messageCache, known, roomId, seq, mode],
  );
  return known.get(keyOf(roomId, seq));
}
