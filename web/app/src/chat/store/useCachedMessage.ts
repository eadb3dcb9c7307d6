import type { Message } from "@kodama/client";
import { useEffect } from "react";
import { useStore } from "zustand";
import { useChat } from "../context";
import { keyOf } from "./messageCache";

/** A message of any room as it is now; undefined until that is known, null where there is none. */
export function useCachedMessage(roomId: string, seq: number): Message | null | undefined {
  const { messageCache } = useChat();
  const known = useStore(messageCache.entries);
  // After each change, for it may be that all are to be asked for anew.
  // biome-ignore lint/correctness/useExhaustiveDependencies: another map is a reason to ask
  useEffect(() => messageCache.request(roomId, seq), [messageCache, known, roomId, seq]);
  return known.get(keyOf(roomId, seq));
}
