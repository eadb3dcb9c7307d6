import { NetworkError } from "@kodama/client";
import type { Chat } from "../../chat/chat";
import {
  canTranslateIn,
  isSameText,
  retryTranslations,
  type TranslationResult,
  translationsOf,
  without,
} from "./translations";

/** Discards translations with their originals, and retries failed ones after an outage. */
export function watchResults(chat: Chat): void {
  const { client } = chat;
  const store = translationsOf(chat);
  const discard = (matches: (result: TranslationResult) => boolean) =>
    store.setState(({ results }) => ({ results: without(results, matches) }));
  const offlineRooms = () =>
    [...store.getState().failures].filter(([, error]) => error instanceof NetworkError);
  const resume = () => {
    for (const [roomId] of offlineRooms()) {
      retryTranslations(chat, roomId);
    }
  };

  client.on("changed", (message) => {
    const result = store.getState().results.get(message.messageId);
    if (result && !isSameText(result.original, message)) {
      discard((other) => other === result);
    }
  });
  client.on("room", ({ roomId, change }) => {
    if (change === "removed" || change === "deleted") {
      discard((result) => result.roomId === roomId);
    }
  });
  chat.store.subscribe(({ model, modelRooms }, before) => {
    if (model !== before.model || modelRooms !== before.modelRooms) {
      discard(({ roomId }) => !canTranslateIn(chat, roomId));
    }
  });
  client.on("welcome", resume);
  store.subscribe(() => {
    if (offlineRooms().length > 0) {
      addEventListener("online", resume, { once: true }); // The WebSocket can survive a short outage.
    }
  });
}
