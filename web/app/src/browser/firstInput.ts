const EVENTS = ["pointermove", "pointerdown", "keydown"];

/** Loads code at the user's first input, ahead of the action that needs it. A failure is ignored. */
export function loadOnFirstInput(load: () => Promise<unknown>): void {
  const start = () => {
    EVENTS.forEach((type) => void removeEventListener(type, start));
    load().catch(() => undefined);
  };
  EVENTS.forEach((type) => void addEventListener(type, start));
}
