import type { ChatStore } from "@kodama/chat";
import type { Message } from "@kodama/client";
import { usePreferences } from "@kodama/ui/browser";
import { playSound } from "./sound";
import { whenAudible } from "./soundRules";

/** Messages within this interval play only one sound. */
const MIN_INTERVAL_MS = 1_500;

let playedAt = Number.NEGATIVE_INFINITY;

/** Plays the notification sound for a message, if the user's settings ask for it. */
export function playMessageSound(message: Message, store: ChatStore): void {
  whenAudible(message, store, () => {
    if (Date.now() - playedAt > MIN_INTERVAL_MS) {
      playedAt = Date.now();
      void inOneTab(() => playSound(usePreferences.getState().sound));
    }
  });
}

/** Runs the action only in the first tab that receives the message. */
async function inOneTab(act: () => void): Promise<void> {
  try {
    await navigator.locks.request("kodama.sound", { ifAvailable: true }, async (lock) => {
      if (lock !== null) {
        act();
        await new Promise((resolve) => setTimeout(resolve, MIN_INTERVAL_MS));
      }
    });
  } catch {
    act(); // Web Locks are unavailable or denied, so each tab acts independently.
  }
}
