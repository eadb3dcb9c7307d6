import { byActivity, type Chat, isMuted } from "@kodama/chat";
import { isDirectMessage } from "@kodama/client";
import { type Catalog, namedUsers } from "./rules";

/** Without this pause, all members of a large room would look up each new author at once. */
const LOOKUP_INTERVAL_MS = 600_000;
/** The copy has 50 rooms. The rest is for those that the user has opened. */
const MAX_UNREAD_ROOMS = 30;

/** Fetches what the copy lacks, one room at a time. The results reach the copy through the chat. */
export class Backfill {
  readonly #chat: Chat;
  /** By room: the connection and revision of the last request, which is not repeated unless it fails. */
  readonly #attempts = new Map<string, string>();
  /** By unread room: the connection on which it was requested. */
  readonly #unreadAttempts = new Map<string, number>();
  readonly #onKeep: (roomId: string) => void;
  #nextLookupAtMs = 0;
  #queue: Promise<unknown> = Promise.resolve();

  /** `onKeep` is called for an unopened room that the copy must keep like an opened one. */
  constructor(chat: Chat, onKeep: (roomId: string) => void) {
    this.#onKeep = onKeep;
    this.#chat = chat;
  }

  request(catalog: Catalog): void {
    const chat = this.#chat;
    const { rooms, connection, connects } = chat.store.getState();
    if (connection.status !== "online") {
      return;
    }
    this.#lookUpAuthors(catalog);
    this.#fetchUnread(catalog);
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

  /** Adds the rooms with unread direct messages or mentions. Once stored, they are kept current like the others. */
  #fetchUnread({ summaries }: Catalog): void {
    const { store, timelines, wideMentions } = this.#chat;
    const { rooms, connects } = store.getState();
    const sorted = byActivity(
      new Map([...rooms].filter(([, room]) => room.unread || room.unreadMentions)),
    );
    const wanted = new Set([
      ...sorted.filter((room) => isDirectMessage(room) && !isMuted(room.notificationSettings)),
      // After a mention of many users, all their apps would fetch the room at once.
      ...sorted.filter((room) => room.unreadMentions && !wideMentions.hasArrivedIn(room.roomId)),
    ]);
    for (const { roomId } of [...wanted].slice(0, MAX_UNREAD_ROOMS)) {
      if (!summaries.get(roomId)?.openedAtMs && this.#unreadAttempts.get(roomId) !== connects) {
        this.#unreadAttempts.set(roomId, connects);
        this.#onKeep(roomId);
        this.#queue = this.#queue
          .then(() => {
            timelines.cache.keep(roomId);
            return timelines.cache.prefetch(roomId);
          })
          .catch(() => undefined); // The next connection tries again.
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
