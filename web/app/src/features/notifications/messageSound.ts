import type { Message } from "@kodama/client";
import { usePreferences } from "../../browser/preferences";
import type { ChatState } from "../../chat/store/store";
import { play } from "./sound";
import { isWorthASound } from "./soundRules";

/** Messages that come together make one sound. */
const PAUSE_MS = 1_500;

let playedAt = Number.NEGATIVE_INFINITY;

/** Plays the notification sound for a message, if the user's settings ask for it. */
export function announce(
  message: Message,
  { rooms, self, notificationSettings: general }: ChatState,
): void {
  const room = rooms.get(message.roomId);
  const now = new Date();
  if (
    general !== null &&
    now.getTime() - playedAt > PAUSE_MS &&
    isWorthASound({ message, room, self, general, own: room?.notificationSettings, now })
  ) {
    playedAt = now.getTime();
    void inOneTab(() => play(usePreferences.getState().sound));
  }
}

/** Where several tabs are open, the first to hear of it does it. */
async function inOneTab(act: () => void): Promise<void> {
  try {
    await navigator.locks.request("kodama.sound", { ifAvailable: true }, async (lock) => {
      if (lock !== null) {
        act();
        await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
      }
    });
  } catch {
    act(); // There are none, or this browser refuses them: then each tab is alone.
  }
}
