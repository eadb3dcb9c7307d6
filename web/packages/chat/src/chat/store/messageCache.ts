import type { KodamaClient, Message, User } from "@kodama/client";
import { createStore } from "zustand/vanilla";

const MAX_CONCURRENT_REQUESTS = 4;
/** The server's limit for one request. */
const MAX_BATCH_SIZE = 60;
/** Collects the rows that scroll into view. */
const BATCH_DELAY_MS = 50;
/** The cache size. The oldest entries are evicted first. */
const MAX_ENTRIES = 500;

/** Messages by room and sequence number. Null if the message does not exist for this user. */
type Entries = ReadonlyMap<string, Message | null>;

export const keyOf = (roomId: string, seq: number) => `${roomId}/${seq}`;
/** A note expires after its last edit, and its deletion then arrives as a change. */
export const isExpired = ({ seq, note }: Message, expiredSeq: number) => seq <= expiredSeq && !note;
const isOfRoom = (key: string, roomId: string) => key.startsWith(`${roomId}/`);

/**
 * A cache of single messages shown outside their position, such as quotes, kept up to date.
 * Messages of loaded timelines are reused, and others are fetched individually.
 */
export class MessageCache {
  readonly entries = createStore<Entries>(() => new Map());
  readonly #client: Pick<KodamaClient, "api" | "on">;
  readonly #find: (roomId: string, seq: number) => Message | undefined;
  readonly #requested = new Set<string>();
  /** The requests to repeat after the next connect. */
  readonly #failed = new Set<string>();
  readonly #queue: (readonly [roomId: string, seq: number])[] = [];
  readonly #batch: Pick<Message, "roomId" | "seq">[] = [];
  readonly #onAuthors: (users: readonly User[]) => void;
  #running = 0;

  /** `find` looks up messages that are already kept up to date elsewhere. */
  constructor(
    client: Pick<KodamaClient, "api" | "on">,
    find: (roomId: string, seq: number) => Message | undefined,
    onAuthors: (users: readonly User[]) => void = () => undefined,
  ) {
    this.#onAuthors = onAuthors;
    this.#client = client;
    this.#find = find;
  }

  /** Keeps the cache up to date. Returns a function that stops listening. */
  listen(): () => void {
    const ends = [
      this.#client.on("changed", (message) => {
        const known = this.entries.getState().get(keyOf(message.roomId, message.seq));
        if (known && (known.rev ?? 0) < (message.rev ?? 0)) {
          this.#put(message.roomId, message.seq, message);
        }
      }),
      this.#client.on("changeGap", ({ roomId }) => this.invalidateRoom(roomId)),
      this.#client.on("restored", ({ roomId }) => this.invalidateRoom(roomId)),
      // Joining or leaving a room changes which linked messages the user can read.
      this.#client.on(
        "room",
        ({ roomId, change }) => change !== "updated" && this.invalidateRoom(roomId),
      ),
      this.#client.on("welcome", ({ rooms }) => {
        const entries = this.entries.getState();
        // The user may have joined the room of an unreadable message during the disconnect.
        const mayBeReadable = (key: string) =>
          !entries.get(key) && rooms.some(({ roomId }) => isOfRoom(key, roomId));
        this.#invalidate((key) => this.#failed.delete(key) || mayBeReadable(key));
      }),
      this.#client.on("head", ({ roomId, expiredSeq }) => {
        for (const message of this.entries.getState().values()) {
          if (message?.roomId === roomId && isExpired(message, expiredSeq)) {
            this.#put(roomId, message.seq, null);
          }
        }
      }),
    ];
    return () => ends.forEach((end) => void end());
  }

  /** Loads a message that a component shows. Batched requests, for joined rooms, are combined. */
  request(roomId: string, seq: number, mode?: "batched"): void {
    const key = keyOf(roomId, seq);
    if (this.#requested.has(key)) {
      return;
    }
    this.#requested.add(key);
    // After a gap, the timeline may not have caught up yet.
    const here = !this.entries.getState().has(key) && this.#find(roomId, seq);
    if (here) {
      this.#put(roomId, seq, here);
    } else if (!mode) {
      this.#queue.push([roomId, seq]);
      this.#pump();
    } else if (this.#batch.push({ roomId, seq }) % MAX_BATCH_SIZE === 1) {
      setTimeout(() => this.#fetchBatch(), BATCH_DELAY_MS);
    }
  }

  /** Adds a message that has just arrived. */
  add(message: Message): void {
    this.#requested.add(keyOf(message.roomId, message.seq));
    this.#put(message.roomId, message.seq, message);
  }

  async #fetchBatch(): Promise<void> {
    const wanted = this.#batch.splice(0, MAX_BATCH_SIZE);
    const response = await this.#client.api.inbox
      .messages({ messages: wanted })
      .catch(() => undefined);
    this.#onAuthors(response?.users ?? []);
    for (const { roomId, seq } of wanted) {
      const message = response?.messages.find(
        (found) => found.roomId === roomId && found.seq === seq,
      );
      if (message) {
        this.#put(roomId, seq, message);
      } else if (response) {
        this.#queue.push([roomId, seq]); // It may not have fitted into the response.
      } else {
        this.#failed.add(keyOf(roomId, seq));
      }
    }
    this.#pump();
  }

  invalidateRoom(roomId: string): void {
    this.#invalidate((key) => isOfRoom(key, roomId));
  }

  /** Makes the components request these messages again. */
  #invalidate(isStale: (key: string) => boolean): void {
    const stale = [...this.#requested].filter(isStale);
    for (const key of stale) {
      this.#requested.delete(key);
    }
    if (stale.length > 0) {
      this.entries.setState(new Map(this.entries.getState()), true);
    }
  }

  #pump(): void {
    while (this.#running < MAX_CONCURRENT_REQUESTS) {
      const next = this.#queue.shift();
      if (next === undefined) {
        return;
      }
      this.#running++;
      const [roomId, seq] = next;
      this.#client.api.changes
        .message(roomId, seq, { preview: true })
        .then(
          (message) => this.#put(roomId, seq, message),
          (error: { readonly status?: number; readonly code?: string }) => {
            if (error.code !== "" && [403, 404, 422].includes(error.status ?? 0)) {
              this.#put(roomId, seq, null);
            } else {
              this.#failed.add(keyOf(roomId, seq));
            }
          },
        )
        .finally(() => {
          this.#running--;
          this.#pump();
        });
    }
  }

  #put(roomId: string, seq: number, message: Message | null): void {
    const next = new Map(this.entries.getState());
    const key = keyOf(roomId, seq);
    next.delete(key);
    next.set(key, message);
    for (const oldest of next.keys()) {
      if (next.size <= MAX_ENTRIES) {
        break;
      }
      next.delete(oldest);
      this.#requested.delete(oldest);
    }
    this.entries.setState(next, true);
  }
}
