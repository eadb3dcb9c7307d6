import type { Message } from "../api/schemas.js";
import { OutboxFullError } from "../errors.js";
import { OutboxJournal } from "../outbox/outbox-journal.js";
import type { OutboxStore } from "../outbox/types.js";
import { Computed } from "../runtime/readable.js";
import { Timer } from "../runtime/timing.js";
import type { Readable } from "../runtime/types.js";
import { randomUuid } from "../runtime/uuid.js";
import { isNoteEdit, mergeInto } from "./note-edit.js";
import { isApplied, isPrivate, isReplaced, supersedes } from "./pending-change.js";
import type {
  ChangeRefusal,
  MessageAction,
  MessageRef,
  PendingChange,
  StoredChange,
} from "./types.js";

export interface Item {
  change: PendingChange;
  /** Whether the server has published the message with this change applied. */
  isConfirmed: boolean;
  /** Whether a request without a response may have reached the server. */
  mayBeStored?: boolean;
  /** Runs while a stored change waits for its confirmation. */
  readonly timer: Timer;
}

/** The pending changes and their persistent copies. A new change replaces those that it makes obsolete. */
export class ChangeQueue {
  readonly #maxEntries: number;
  /** In creation order. */
  readonly #items = new Map<string, Item>();
  readonly #journal: OutboxJournal<StoredChange>;
  readonly #pending = new Computed<readonly PendingChange[]>(() =>
    Array.from(this.#items.values(), (item) => item.change),
  );

  constructor(maxEntries: number, onError: (error: Error) => void) {
    this.#maxEntries = maxEntries;
    this.#journal = new OutboxJournal(onError);
  }

  get pending(): Readable<readonly PendingChange[]> {
    return this.#pending;
  }

  /** The items that wait to be sent, in order. */
  get queued(): readonly Item[] {
    return [...this.#items.values()].filter(({ change }) => change.state === "queued");
  }

  /** Loads the owner's stored changes and starts persisting. Call it once, before connecting. */
  async open(store: OutboxStore<StoredChange>, owner: string): Promise<void> {
    const stored = await this.#journal.open(store, owner);
    const later = [...this.#items];
    this.#items.clear();
    this.#restore(stored);
    for (const [clientId, item] of later) {
      this.#items.set(clientId, item);
    }
  }

  /** Takes over the stored changes of another owner. */
  async adopt(from: string): Promise<void> {
    this.#restore(await this.#journal.adopt(from));
  }

  /** Resolves when all pending writes are complete. */
  close(): Promise<void> {
    for (const { timer } of this.#items.values()) {
      timer.stop();
    }
    return this.#journal.settled;
  }

  add(message: MessageRef, deed: MessageAction, undoMs = 0): PendingChange {
    const { roomId, seq, messageId } = message;
    const earlier = [...this.#items.values()].filter(
      ({ change }) =>
        change.roomId === roomId &&
        change.seq === seq &&
        !isReplaced(change, message) &&
        change.state !== "sent" &&
        supersedes(deed, change.deed),
    );
    // An edit of a note is a difference, so it replaces only an unsent one that it continues.
    const before = isNoteEdit(deed)
      ? earlier.slice(-1).filter((item) => unsentText(item) === deed.base)
      : earlier;
    if (this.#items.size - before.length >= this.#maxEntries) {
      throw new OutboxFullError(`${this.#maxEntries} changes pending`);
    }
    const createdAtMs = Date.now();
    const change: PendingChange = {
      clientId: randomUuid(),
      roomId,
      seq,
      ...(messageId && { messageId }),
      deed: before.reduce(
        (next, { change: known }) => (known.state === "queued" ? rebase(next, known) : next),
        deed,
      ),
      createdAtMs,
      state: "queued",
      ...(undoMs > 0 && { dueAtMs: createdAtMs + undoMs }),
    };
    const item = { change, isConfirmed: false, timer: new Timer() };
    this.#items.set(change.clientId, item);
    // An undoable change must keep the earlier changes, so that they still apply after an undo.
    for (const other of undoMs > 0 ? [] : before) {
      this.remove(other);
    }
    this.#persist(item);
    this.#pending.changed();
    return change;
  }

  discard(clientId: string): boolean {
    const item = this.#items.get(clientId);
    if (!item || item.change.state === "sent" || item.change.state === "stored") {
      return false;
    }
    this.remove(item);
    return true;
  }

  /** Confirms the pending changes that a message state from the server includes. */
  confirm(message: Message): void {
    for (const item of this.#items.values()) {
      const { roomId, seq, deed, state } = item.change;
      const isSameMessage = roomId === message.roomId && seq === message.seq;
      if (isSameMessage && !isPrivate(deed) && isApplied(message, deed)) {
        item.isConfirmed = true;
        if (state === "stored") {
          this.remove(item);
        }
      }
    }
  }

  /**
   * Records that the server has stored a change. If the response has the message, the queued edits
   * of that message are rebased on it.
   */
  markStored(item: Item, message: Message | undefined): void {
    const { clientId, roomId, seq, deed } = item.change;
    this.#journal.remove(clientId);
    this.update(item, { state: "stored" });
    if (!message) {
      return;
    }
    for (const other of this.queued) {
      const { change } = other;
      if (change.roomId === roomId && change.seq === seq) {
        if (isNoteEdit(change.deed)) {
          other.change = { ...change, deed: mergeInto(message, change.deed) };
          break; // Later edits may build on this one, which the message lacks.
        }
        other.change = { ...change, deed: rebase(change.deed, { deed, now: message }) };
      }
    }
  }

  markRefused(item: Item, refusal: ChangeRefusal): void {
    this.update(item, { state: "refused", refusal });
    if (item.change.deed.kind === "edit") {
      this.#persist(item); // Keep the text that the user typed.
    } else {
      this.remove(item);
    }
  }

  update(item: Item, next: Partial<PendingChange>): void {
    item.change = { ...item.change, ...next };
    this.#pending.changed();
  }

  remove(item: Item): void {
    const { clientId, state } = item.change;
    item.timer.stop();
    if (this.#items.delete(clientId)) {
      this.#pending.changed();
      if (state !== "stored") {
        this.#journal.remove(clientId);
      }
    }
  }

  #restore(stored: readonly StoredChange[]): void {
    for (const { owner: _, order: __, ...change } of stored) {
      if (!this.#items.has(change.clientId)) {
        const state = change.refusal ? "refused" : "queued";
        const item = {
          change: { ...change, state } as const,
          isConfirmed: false,
          mayBeStored: true,
          timer: new Timer(),
        };
        this.#items.set(change.clientId, item);
      }
    }
    if (stored.length > 0) {
      this.#pending.changed();
    }
  }

  #persist({ change: { clientId } }: Item): void {
    void this.#journal.put(() => {
      const change = this.#items.get(clientId)?.change;
      if (!change || change.state === "stored") {
        return undefined;
      }
      const { state: _, dueAtMs: __, ...stored } = change;
      return stored;
    });
  }
}

function unsentText({ change: { state, deed }, mayBeStored }: Item): string | undefined {
  return state === "queued" && !mayBeStored && isNoteEdit(deed) ? deed.content : undefined;
}

/**
 * Rebases an edit on an earlier edit of the same message: on its result if known, else on its base.
 */
function rebase(
  deed: MessageAction,
  before: { readonly deed: MessageAction; readonly now?: Message },
): MessageAction {
  if (deed.kind !== "edit" || before.deed.kind !== "edit") {
    return deed;
  }
  const { rev = 0, editedAt } = before.now ?? before.deed;
  const { base, hasConflict } = before.deed;
  return { ...deed, rev, editedAt, ...(isNoteEdit(deed) && { base, hasConflict }) };
}
