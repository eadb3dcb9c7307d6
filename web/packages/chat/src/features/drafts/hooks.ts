import { useSyncExternalStore } from "react";
import { useChat } from "../../chat/context";
import { parseDraftKey } from "./draftKey";
import { draftsOf } from "./plugin";

/** Whether a room, or the thread that `draftKeyOf` names, has a draft. */
export function useHasDraft(draftKey: string): boolean {
  const drafts = draftsOf(useChat());
  return useSyncExternalStore(drafts.subscribe, () => drafts.has(draftKey));
}

/** The text and details of a draft. */
export function useStoredDraft(draftKey: string) {
  const drafts = draftsOf(useChat());
  const text = useSyncExternalStore(drafts.subscribe, () => drafts.get(draftKey));
  useSyncExternalStore(drafts.subscribe, () => drafts.storage.read("draftDetails", draftKey));
  return { text, ...drafts.details(draftKey) };
}

/** The keys of the rooms and threads that have a draft. */
export function useDraftKeys(): readonly string[] {
  const drafts = draftsOf(useChat());
  return useSyncExternalStore(drafts.subscribe, () => drafts.keys().join())
    .split(",")
    .filter((key) => key && !parseDraftKey(key).isEdit);
}

/** The unsent texts that other devices have removed from drafts. */
export function useReplacedTexts(): readonly (readonly [draftKey: string, text: string])[] {
  const drafts = draftsOf(useChat());
  const textsOf = (key: string) =>
    drafts.replaced(key).flatMap(({ text, isUnsent }) => (isUnsent ? [[key, text]] : []));
  return JSON.parse(
    useSyncExternalStore(drafts.subscribe, () =>
      JSON.stringify(drafts.storage.keys().flatMap(textsOf)),
    ),
  );
}

export function useDraftCount(): number {
  return useDraftKeys().length;
}
