import type { KodamaClient, Message } from "@kodama/client";
import { createStore } from "zustand/vanilla";

const MAX_CONCURRENT_REQUESTS = 4;
/** The oldest are forgotten past this many. */
const MAX_ENTRIES = 500;

/** A message by its place; null where there is none for this person. */
type Entries = ReadonlyMap<string, Message | null>;

export const keyOf = (roomId: string, seq: number) => `${roomId}/${seq}`;

/**
 * Single messages that are shown away from their place, as quotes are: each as it is now. Those of the
 * conversation that is open are there already, the others are read one by one.
 */
export class MessageCache {
  readonly entries = createStore<Entries>(() => new Map());
  readonly #client: Pick<KodamaClient, "api" | "on">;
  readonly #find: (roomId: string, seq: number) => Message | undefined;
  readonly #requested = new Set<string>();
  readonly #queue: (readonly [roomId: string, seq: number])[] = [];
  #running = 0;

  /** `find` looks among messages that are kept up to date elsewhere. */
  constructor(
    client: Pick<KodamaClient, "api" | "on">,
    find: (roomId: string, seq: number) => Message | undefined,
  ) {
    this.#client = client;
    this.#find = find;
  }

  /** Keeps them up to date; the answer ends that. */
  listen(): () => void {
    const ends = [
      this.#client.on("changed", (message) => {
        const known = this.entries.getState().get(keyOf(message.roomId, message.seq));
        if (known && (known.rev ?? 0) < (message.rev ?? 0)) {
          this.#put(message.roomId, message.seq, message);
        }
      }),
      // What changed meanwhile is told to nobody: whoever shows one asks anew.
      this.#client.on("welcome", () => {
        this.#requested.clear();
        this.entries.setState(new Map(this.entries.getState()), true);
      }),
    ];
    return () => ends.forEach((end) => void end());
  }

  /** Somebody shows this message. */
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
          (error: { readonly code?: string }) => {
            if (error.code === "not_found") {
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
