import { NetworkError } from "@kodama/client";
import { writeStorage } from "@kodama/ui/browser";
import type { ChatPlugin } from "../../chat/chat";
import {
  canTranslateIn,
  isSameText,
  readRooms,
  retryTranslations,
  storageKeyOf,
  type TranslationResult,
  translationsOf,
  without,
} from "./translations";

/** Discards translations with their originals, and shares the translated rooms between tabs. */
export const translationsPlugin: ChatPlugin = {
  start(chat) {
    const { client } = chat;
    const store = translationsOf(chat);
    const discard = (matches: (result: TranslationResult) => boolean) =>
      store.setState(({ results }) => ({ results: without(results, matches) }));
    const onStorage = ({ key }: StorageEvent) =>
      key === storageKeyOf(chat) && store.setState({ rooms: readRooms(chat) });
    const resume = () => {
      for (const [roomId, error] of store.getState().failures) {
        if (error instanceof NetworkError) {
          retryTranslations(chat, roomId);
        }
      }
    };
    addEventListener("storage", onStorage);
    addEventListener("online", resume); // The WebSocket can survive a short outage.
    return [
      () => removeEventListener("storage", onStorage),
      () => removeEventListener("online", resume),
      client.on("changed", (message) => {
        const result = store.getState().results.get(message.messageId);
        if (result && !isSameText(result.original, message)) {
          discard((other) => other === result);
        }
      }),
      client.on("room", ({ roomId, change }) => {
        if (change === "removed" || change === "deleted") {
          discard((result) => result.roomId === roomId);
        }
      }),
      client.on("welcome", resume),
      chat.store.subscribe(({ model, modelRooms }, before) => {
        if (model !== before.model || modelRooms !== before.modelRooms) {
          discard(({ roomId }) => !canTranslateIn(chat, roomId));
        }
      }),
    ];
  },
  signOut: (chat) => writeStorage(storageKeyOf(chat), null),
};
