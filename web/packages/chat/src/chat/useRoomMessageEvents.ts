import type { Message } from "@kodama/client";
import { useStableCallback } from "@kodama/ui/browser";
import { useEffect } from "react";
import { useChat } from "./context";

/**
 * Calls the listener with each new or changed message of a room. Skips outdated states, because the
 * response to the user's own change can arrive after a later change.
 */
export function useRoomMessageEvents(roomId: string, listener: (message: Message) => void): void {
  const { client } = useChat();
  const notify = useStableCallback(listener);
  useEffect(() => {
    const revs = new Map<string, number>();
    const follow = (message: Message) => {
      const { messageId, rev = 0 } = message;
      if (message.roomId === roomId && rev >= (revs.get(messageId) ?? 0)) {
        revs.set(messageId, rev);
        notify(message);
      }
    };
    const ends = [client.on("message", follow), client.on("changed", follow)];
    return () => {
      for (const end of ends) {
        end();
      }
    };
  }, [client, roomId]);
}
