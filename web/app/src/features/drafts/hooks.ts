import { useSyncExternalStore } from "react";
import { useChat } from "../../chat/context";
import { draftsOf } from "./plugin";

/** Whether a room, or the thread that `draftKeyOf` names, has a draft. */
export function useHasDraft(draftKey: string): boolean {
  const drafts = draftsOf(useChat());
  return useSyncExternalStore(drafts.subscribe, () => drafts.peek(draftKey) !== "");
}

/** The number of rooms and threads that have a draft. */
export function useDraftCount(): number {
  const drafts = draftsOf(useChat());
  return useSyncExternalStore(drafts.subscribe, () => drafts.keys().length);
}
