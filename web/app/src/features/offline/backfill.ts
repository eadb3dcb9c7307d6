import type { Chat } from "../../chat/chat";
import { type Catalog, namedUsers } from "./rules";

/** Fetches what the copy lacks, one room at a time. The results reach the copy through the chat. */
export class Backfill {
  readonly #chat: Chat;
  /** By room: the connection and revision of the last request, which is not repeated unless it fails. */
  readonly #attempts = new Map<string, string>();
  #queue: Promise<unknown> = Promise.resolve();

  constructor(chat: Chat) {
    this.#chat = chat;
  }

  request(catalog: Catalog): void {
    const chat = this.#chat;
    const { rooms, users, connection, connects } = chat.store.getState();
    if (connection.status !== "online") {
      return;
    }
    for (const userId of namedUsers(catalog)) {
      if (!users.has(userId)) {
        chat.users.request(userId);
      }
    }
    for (const [roomId, { rev, lastSeq }] of [...catalog.summaries].reverse()) {
      const lastRev = catalog.marks.get(roomId)?.rev ?? 0;
      const attempt = `${connects}/${lastRev}`;
      if (rev >= lastRev && lastSeq >= (rooms.get(roomId)?.lastSeq ?? 0)) {
        this.#attempts.delete(roomId);
      } else if (this.#attempts.get(roomId) !== attempt) {
        this.#attempts.set(roomId, attempt);
        this.#queue = this.#queue
          .then(() => chat.timelines.cache.prefetch(roomId))
          .catch(() => this.#attempts.delete(roomId));
      }
    }
  }
}
