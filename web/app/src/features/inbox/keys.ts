import { useEffectEvent, useLayoutEffect, useState } from "react";
import { continuesTyping, isNavigating } from "../../browser/inputMode";
import { onShortcuts } from "../../ui/shortcuts";

type Actions = Parameters<typeof onShortcuts<"inInbox">>[0];

/** Where a key is text, or belongs to something in front of the inbox. */
const ELSEWHERE =
  "input, textarea, select, [role=dialog], [role=alertdialog], [role=menu], [data-part=panel]";

/** The keys that need no earlier keyboard navigation, unless they are part of a typed sentence. */
const ENTRY_KEYS: readonly (keyof Actions)[] = ["nextCard", "previousCard", "undoRead"];

function isCommand(name: keyof Actions, event: KeyboardEvent): boolean {
  return (
    name === "readAll" || isNavigating() || (ENTRY_KEYS.includes(name) && !continuesTyping(event))
  );
}

/** Registers shortcuts of the inbox. They apply unless the user is typing. */
export function useInboxKeys(actions: Actions): void {
  const act = useEffectEvent(
    (name: keyof Actions, event: KeyboardEvent) =>
      !document.activeElement?.closest(ELSEWHERE) &&
      isCommand(name, event) &&
      actions[name]?.(event),
  );
  const [names] = useState(Object.keys(actions) as (keyof Actions)[]);
  useLayoutEffect(() => {
    const handlers = names.map((name) => [name, (event: KeyboardEvent) => act(name, event)]);
    return onShortcuts(Object.fromEntries(handlers), "inInbox");
  }, [names]);
}
