import type { Chat } from "../../chat/chat";
import { type Catalog, namedUsers } from "./rules";

/** Without this pause, all members of a large room would look up each new author at once. */
const LOOKUP_INTERVAL_MS = 600_000;

/** Fetches what the copy lacks, one room at a time. The results reach the copy through the chat. */
export class Backfill {
  readonly #chat: Chat;
  /** By room: the connection and revision of the last request, which is not repeated unless it fails. */
  readonly #attempts = new Map<string, string>();
  #nextLookupAtMs = 0;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(chat: Chat) {
    this.#chat = chat;
  }

  request(catalog: Catalog): void {
    const chat = this.#chat;
    const { rooms, connection, connects } = chat.store.getState();
    if (connection.status !== "online") {
      return;
    }
    this.#lookUpAuthors(catalog);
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

  #lookUpAuthors({ state, summaries }: Catalog): void {
    const { users, hiddenUsers } = this.#chat.store.getState();
    // The sidebar decides which previews name their author.
    const named = namedUsers({ state: { ...state, rooms: [] }, summaries });
    const unknown = [...named].filter((id) => !users.has(id) && !hiddenUsers.has(id));
    if (unknown.length > 0 && performance.now() >= this.#nextLookupAtMs) {
      this.#nextLookupAtMs = performance.now() + LOOKUP_INTERVAL_MS * (0.5 + Math.random());
      unknown.forEach((userId) => void this.#chat.users.request(userId));
    }
  }
}
