import type { Message } from "../api/schemas.js";
import { withChanges } from "../changes/pending-change.js";
import type { PendingChange } from "../changes/types.js";
import type { Readable } from "../runtime/types.js";

/** A cache entry: a message, its pending changes and the result of applying them. */
interface OverlaidMessage {
  readonly of: Message;
  readonly changes: readonly PendingChange[];
  readonly message: Message;
}

/**
 * Applies pending local changes to a room's messages. Unchanged results keep their object identity.
 */
export class PendingChangeOverlay {
  readonly #selfId: string;
  readonly #unsubscribe: () => void;
  /** The pending changes by `seq`, in creation order. */
  #changes: ReadonlyMap<number, readonly PendingChange[]> = new Map();
  #cache: ReadonlyMap<number, OverlaidMessage> = new Map();

  constructor(
    pending: Readable<readonly PendingChange[]>,
    roomId: string,
    selfId: string,
    onChange: () => void,
  ) {
    this.#selfId = selfId;
    const read = () => {
      const before = this.#changes;
      const changes = new Map<number, PendingChange[]>();
      for (const change of pending.get()) {
        if (change.roomId === roomId) {
          changes.set(change.seq, [...(changes.get(change.seq) ?? []), change]);
        }
      }
      this.#changes = changes;
      return before.size + changes.size > 0;
    };
    read();
    this.#unsubscribe = pending.subscribe(() => read() && onChange());
  }

  of(messages: readonly Message[]): readonly Message[] {
    if (this.#changes.size === 0) {
      return messages;
    }
    const cache = new Map<number, OverlaidMessage>();
    const result = messages.map((message) => {
      const changes = this.#changes.get(message.seq);
      if (!changes) {
        return message;
      }
      const before = this.#cache.get(message.seq);
      const next =
        before?.of === message && isSameChanges(before.changes, changes)
          ? before
          : { of: message, changes, message: withChanges(message, changes, this.#selfId) };
      cache.set(message.seq, next);
      return next.message;
    });
    this.#cache = cache;
    return result;
  }

  close(): void {
    this.#unsubscribe();
  }
}

/** Returns whether two lists of changes render identically. Only the state `refused` matters. */
function isSameChanges(some: readonly PendingChange[], others: readonly PendingChange[]): boolean {
  return (
    some.length === others.length &&
    some.every(({ deed, state }, i) => {
      const other = others[i];
      return other?.deed === deed && (other.state === "refused") === (state === "refused");
    })
  );
}
