import type { Message } from "@kodama/client";
import type { ChatStore } from "../../chat/store/store";

/** Returns the key of a composer: a room, or a thread in it. */
export function draftKeyOf(roomId: string, rootSeq?: number): string {
  return rootSeq === undefined ? roomId : `${roomId}/${rootSeq}`;
}

/** Sets the message that a composer's next message quotes, or clears it with null. */
export function setQuote(store: ChatStore, draftKey: string, message: Message | null): void {
  store.setState(({ quoted }) => {
    const next = new Map(quoted);
    if (message === null) {
      next.delete(draftKey);
    } else {
      next.set(draftKey, message);
    }
    return { quoted: next };
  });
}
