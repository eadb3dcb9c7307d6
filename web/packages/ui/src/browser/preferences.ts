import { create } from "zustand";
import { useMediaQuery } from "./page";
import { readStorage, writeStorage } from "./storage";

/** The sound played for new messages while the page is open. */
export type Sound = "block" | "drop" | "none";

/** The user's preferences for this browser. */
export interface Preferences {
  /**
   * Whether Enter sends the message. Otherwise Enter inserts a line break, and Ctrl+Enter or
   * ⌘+Enter sends.
   */
  readonly enterSends: boolean;
  /** Whether messages are written in the rich text editor. Undefined leaves that to the device. */
  readonly richText?: boolean | undefined;
  readonly sound: Sound;
  /** The kinds of side panel that fill the main area. */
  readonly expandedPanels?: readonly string[] | undefined;
}

const KEY = "kodama.preferences";
const DEFAULTS: Preferences = { enterSends: true, sound: "block" };

/** The preferences store. Changes are persisted and apply to all tabs. */
export const usePreferences = create<Preferences>(() => parse(readStorage(KEY)));

/** Whether the user writes in the rich text editor. Touch devices default to plain text. */
export function usePrefersRichText(): boolean {
  const isTouch = useMediaQuery("(pointer: coarse)");
  return usePreferences(({ richText }) => richText) ?? !isTouch;
}

export function setPreferences(change: Partial<Preferences>): void {
  usePreferences.setState(change);
  writeStorage(KEY, JSON.stringify(usePreferences.getState()));
}

/** Applies changes made in other tabs. Call once. */
export function syncPreferences(): void {
  window.addEventListener("storage", (event) => {
    if (event.key === KEY) {
      usePreferences.setState(parse(event.newValue));
    }
  });
}

/** Parses stored preferences, with defaults for missing or invalid values. */
function parse(text: string | null): Preferences {
  try {
    const { enterSends, richText, sound, expandedPanels } = (JSON.parse(text ?? "{}") ??
      {}) as Record<string, unknown>;
    return {
      enterSends: typeof enterSends === "boolean" ? enterSends : DEFAULTS.enterSends,
      richText: typeof richText === "boolean" ? richText : undefined,
      sound: sound === "block" || sound === "drop" || sound === "none" ? sound : DEFAULTS.sound,
      expandedPanels: Array.isArray(expandedPanels) ? expandedPanels.map(String) : undefined,
    };
  } catch {
    return DEFAULTS;
  }
}
