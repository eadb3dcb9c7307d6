import type { KodamaClient, Message } from "@kodama/client";
import { createStore } from "zustand/vanilla";

const MAX_CONCURRENT_REQUESTS = 4;
/** The cache size. The oldest entries are evicted first. */
const MAX_ENTRIES = 500;

/** Messages by room and sequence number. Null if the message does not exist for this user. */
type Entries = ReadonlyMap<string, Message | null>;

export const keyOf = (roomId: string, seq: number) => `${roomId}/${seq}`;

/**
 * A cache of single messages shown outside their position, such as quotes, kept up to date.
 * Messages of the open conversation are reused, and others are fetched individually.
 */
export class MessageCache {
  readonly entries = createStore<Entries>(() => new Map());
  readonly #client: Pick<KodamaClient, "api" | "on">;
  readonly #find: (roomId: string, seq: number) => Message | undefined;
  readonly #requested = new Set<string>();
  readonly #queue: (readonly [roomId: string, seq: number])[] = [];
  #running = 0;

  /** `find` looks up messages that are already kept up to date elsewhere. */
  constructor(
    client: Pick<KodamaClient, "api" | "on">,
    find: (roomId: string, seq: number) => Message | undefined,
  ) {
    this.#client = client;
    this.#find = find;
  }

  /** Keeps the cache up to date. Returns a function that stops listening. */
  listen(): () => void {
    const invalidate = () => {
      this.#requested.clear();
      this.entries.setState(new Map(this.entries.getState()), true);
    };
    const ends = [
      this.#client.on("changed", (message) => {
        const known = this.entries.getState().get(keyOf(message.roomId, message.seq));
        if (known && (known.rev ?? 0) < (message.rev ?? 0)) {
          this.#put(message.roomId, message.seq, message);
        }
      }),
      // Changes during a disconnect are not replayed, so make the components request their messages
      // again.
      this.#client.on("welcome", invalidate),
      // Joining or leaving a room changes which linked messages the user can read.
      this.#client.on("room", ({ change }) => change !== "updated" && invalidate()),
    ];
    return () => ends.forEach((end) => void end());
  }

  /** Loads a message that a component shows. */
  request(roomId: string, seq: number): void {
    const key = keyOf(roomId, seq);
    if (this.#requested.has(key)) {
      return;
    }
    this.#requested.add(key);
    const here = this.#find(roomId, seq);
    if (here) {
      this.#put(roomId, seq, here);
    } else {
      this.#queue.push([roomId, seq]);
      this.#pump();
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
        .message(roomId, seq)
        .then(
          (message) => this.#put(roomId, seq, message),
          (error: { readonly status?: number }) => {
            if ([403, 404, 422].includes(error.status ?? 0)) {
              this.#put(roomId, seq, null);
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
