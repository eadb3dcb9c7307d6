import { vi } from "vitest";

/**
 * Stubs the few window APIs that the app's store uses. There is no storage, so devices share
 * nothing.
 */
export function stubWindow(): void {
  const events = new EventTarget();
  vi.stubGlobal("addEventListener", events.addEventListener.bind(events));
  vi.stubGlobal("removeEventListener", events.removeEventListener.bind(events));
  vi.stubGlobal("document", Object.assign(new EventTarget(), { documentElement: {} }));
  vi.stubGlobal("navigator", { languages: ["en"], language: "en" });
  vi.stubGlobal("localStorage", undefined);
  vi.stubGlobal("sessionStorage", undefined);
  // The client reports rejected frames here, such as a read marker for a room that the user has just left.
  vi.stubGlobal("reportError", () => undefined);
}
