import type { ChatPlugin } from "@kodama/chat";
import { readStorage, writeStorage } from "@kodama/ui/browser";

const KEY = "kodama.hadSession";

/**
 * Whether a user has been signed in on this browser. The identity provider's session outlasts a
 * sign-out or a revocation, and must not admit the next person.
 */
export function hadSession(): boolean {
  return readStorage(KEY) !== null;
}

export function rememberSession(): void {
  writeStorage(KEY, "1");
}

export const earlierSessionPlugin: ChatPlugin = {
  start() {
    rememberSession();
    return [];
  },
};
