import { useEffect, useId } from "react";
import { create } from "zustand";

/** The mounted conversations, most recently used first. */
const useConversations = create<readonly string[]>(() => []);

const change = (update: (ids: readonly string[]) => readonly string[]) =>
  useConversations.setState(update, true);

/**
 * A page has one set of dialogs, cards and toasts, which the most recently used conversation renders.
 * Returns whether this is that conversation, and a function that records its use.
 */
export function useLayerOwner(): readonly [isOwner: boolean, onUse: () => void] {
  const id = useId();
  useEffect(() => {
    change((ids) => [...ids, id]);
    return () => change((ids) => ids.filter((other) => other !== id));
  }, [id]);
  return [
    useConversations(([first]) => first === id),
    () => change((ids) => [id, ...ids.filter((other) => other !== id)]),
  ];
}
