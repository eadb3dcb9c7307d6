import { onShortcuts } from "@kodama/ui";
import { continuesTyping, FIELDS, isNavigating, OVERLAYS } from "@kodama/ui/browser";
import { useEffectEvent, useLayoutEffect, useState } from "react";
import { CONVERSATION } from "./selection";

export type ListKeys = Parameters<typeof onShortcuts<"inList">>[0];

/** Where a key is text, or belongs to the conversation or to something in front of the list. */
const ELSEWHERE = `${FIELDS}, ${OVERLAYS}, ${CONVERSATION}`;

/** The keys that need no earlier keyboard navigation, unless they are part of a typed sentence. */
const ENTRY_KEYS: readonly (keyof ListKeys)[] = ["nextRow", "previousRow", "undo"];

function isCommand(name: keyof ListKeys, event: KeyboardEvent): boolean {
  return (
    name === "readAll" || isNavigating() || (ENTRY_KEYS.includes(name) && !continuesTyping(event))
  );
}

/** Registers shortcuts of a list. They never apply while the user is typing, and do not auto-repeat. */
export function useListKeys(actions: ListKeys): void {
  const act = useEffectEvent(
    (name: keyof ListKeys, event: KeyboardEvent) =>
      !document.activeElement?.closest(ELSEWHERE) &&
      isCommand(name, event) &&
      (event.repeat || void actions[name]?.(event)),
  );
  const [names] = useState(Object.keys(actions) as (keyof ListKeys)[]);
  useLayoutEffect(() => {
    const handlers = names.map((name) => [name, (event: KeyboardEvent) => act(name, event)]);
    return onShortcuts(Object.fromEntries(handlers), "inList");
  }, [names]);
}
