import { create } from "zustand";
import { readStorage, writeStorage } from "./storage";

/** What new messages sound like while the page is open. */
export type Sound = "block" | "drop" | "none";

/** How this person likes to use this browser. */
export interface Preferences {
  /** Whether Enter sends a message; otherwise it breaks the line, and Ctrl or ⌘ with it sends. */
  readonly enterSends: boolean;
  readonly sound: Sound;
}

const KEY = "kodama.preferences";
const DEFAULTS: Preferences = { enterSends: true, sound: "block" };

/** The preferences; a change is kept, and holds in all tabs. */
export const usePreferences = create<Preferences>(() => parse(readStorage(KEY)));

export function setPreferences(change: Partial<Preferences>): void {
  usePreferences.setState(change);
  writeStorage(KEY, JSON.stringify(usePreferences.getState()));
}

/** Takes over what is chosen in other tabs; call once. */
export function syncPreferences(): void {
  addEventListener("storage", (event) => {
    if (event.key === KEY) {
      usePreferences.setState(parse(event.newValue));
    }
  });
}

/** What can be made sense of; the rest is as by default. */
function parse(text: string | null): Preferences {
  try {
    const { enterSends, sound } = (JSON.parse(text ?? "{}") ?? {}) as Record<string, unknown>;
    return {
      enterSends: typeof enterSends === "boolean" ? enterSends : DEFAULTS.enterSends,
      sound: sound === "block" || sound === "drop" || sound === "none" ? sound : DEFAULTS.sound,
    };
  } catch {
    return DEFAULTS;
  }
}
