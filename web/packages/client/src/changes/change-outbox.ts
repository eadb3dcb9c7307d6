import type { Message, RequestInput, RequestResponse } from "../api/schemas.js";
import type { MarkedUnread } from "../connection/types.js";
import { ClosedError, OutboxFullError, ProblemError } from "../errors.js";
import { type ContentLimits, checkContent } from "../outbox/content-limits.js";
import { OutboxJournal } from "../outbox/outbox-journal.js";
import type { OutboxStore } from "../outbox/types.js";
import { Backoff } from "../runtime/backoff.js";
import { Computed } from "../runtime/readable.js";
import { Timer, type Timing } from "../runtime/timing.js";
import type { Readable } from "../runtime/types.js";
import { randomUuid } from "../runtime/uuid.js";
import type { LocalChanges, SavedMessageRef, SeenMessage } from "./local-changes.js";
import { isNoteEdit, mergeInto, sendNoteEdit } from "./note-edit.js";
import { isApplied, isPrivate, isReplaced, supersedes } from "./pending-change.js";
import { type ChangeApi, sendChange } from "./send-change.js";
import type {
  ChangeRefusal,
  MessageAction,
  MessageRef,
  PendingChange,
  StoredChange,
} from "./types.js";

export interface ChangeOutboxOptions {
  readonly api: ChangeApi;
  readonly maxEntries: number;
  readonly limits: () => ContentLimits;
  readonly timing: Timing;
  readonly random: () => number;
  /** Called with the current state of a message from an HTTP response. */
  readonly onMessage: (message: Message) => void;
  readonly onUnread: (mark: MarkedUnread) => void;
  readonly onRejected: (change: PendingChange) => void;
  readonly onNoteConflict: (note: Message) => void;
  readonly onError: (error: Error) => void;
}

interface Item {
  change: PendingChange;
  /** Whether the server has published the message with this change applied. */
  isConfirmed: boolean;
  /** Whether a request without a response may have reached the server. */
  mayBeStored?: boolean;
  readonly timer: Timer;
}

/** How long an accepted change stays applied locally while waiting for the server to publish it. */
const CONFIRM_TIMEOUT_MS = 3_000;

/** After this many failures a change is rejected, so that it does not block the others. */
const MAX_FAILURES = 5;

export class ChangeOutbox implements LocalChanges {
  readonly #options: ChangeOutboxOptions;
  /** In creation order. */
  readonly #items = new Map<string, Item>();
  readonly #journal: OutboxJournal<StoredChange>;
  /** Runs during the backoff after a failed request. */
  readonly #retryTimer = new Timer();
  /** Runs until the next undo period ends. */
  readonly #undoTimer = new Timer();
  readonly #backoff: Backoff;
  readonly #pending = new Computed<readonly PendingChange[]>(() =>
    Array.from(this.#items.values(), (item) => item.change),
  );
  #connection = new AbortController();
  #isRunning = false;
  #running = Promise.resolve();
  #isClosed = false;

  constructor(options: ChangeOutboxOptions) {
    this.#options = options;
    this.#journal = new OutboxJournal(options.onError);
    const { timing, random } = options;
    this.#backoff = new Backoff(timing.backoffBaseMs, timing.backoffCapMs, random);
    this.#connection.abort();
  }

  get pending(): Readable<readonly PendingChange[]> {
    return this.#pending;
  }

  edit(message: Message, content: string): PendingChange {
    if (content !== "" || !message.files) {
      checkContent(content, message.messageType, this.#options.limits(), !!message.note);
    }
    const { rev = 0, editedAt } = message;
    const origin = message.note ? { base: message.content } : editedAt ? { editedAt } : {};
    return this.#add(message, { kind: "edit", content, rev, ...origin });
  }

  delete(message: MessageRef, undoMs = 0): PendingChange {
    return this.#add(message, { kind: "delete" }, undoMs);
  }

  react(message: MessageRef, reaction: string): PendingChange {
    return this.#add(message, { kind: "react", reaction });
  }

  unreact(message: MessageRef, reaction: string): PendingChange {
    return this.#add(message, { kind: "unreact", reaction });
  }

  pin(message: MessageRef): PendingChange {
    return this.#add(message, { kind: "pin" });
  }

  unpin(message: MessageRef): PendingChange {
    return this.#add(message, { kind: "unpin" });
  }

  setRequest(message: MessageRef, request: RequestInput): PendingChange {
    return this.#add(message, { kind: "setRequest", request });
  }

  removeRequest(message: MessageRef): PendingChange {
    return this.#add(message, { kind: "removeRequest" });
  }

  respondToRequest(message: SeenMessage, status: RequestResponse["status"]): PendingChange {
    const isDecision = status === "approved" || status === "declined";
    const response = { status, ...(isDecision && { content: message.content }) };
    return this.#add(message, { kind: "respondToRequest", response });
  }

  shareAsNote(message: MessageRef): PendingChange {
    return this.#add(message, { kind: "shareAsNote" });
  }

  save(message: SavedMessageRef): PendingChange {
    return this.#add(message, { kind: "save", messageId: message.messageId });
  }

  unsave(message: SavedMessageRef, undoMs = 0): PendingChange {
    return this.#add(message, { kind: "unsave", messageId: message.messageId }, undoMs);
  }

  follow(message: MessageRef): PendingChange {
    return this.#add(message, { kind: "follow" });
  }

  unfollow(message: MessageRef): PendingChange {
    return this.#add(message, { kind: "unfollow" });
  }

  markUnread(message: MessageRef, unread: number): PendingChange {
    const change = this.#add(message, { kind: "markUnread" });
    this.#options.onUnread({ roomId: message.roomId, readSeq: message.seq - 1, unread });
    return change;
  }

  /** Cancels the unsent `markUnread` changes of a room after the user has read it again. */
  cancelUnread(roomId: string): void {
    for (const item of this.#items.values()) {
      const { change } = item;
      const isCancelable = change.deed.kind === "markUnread" && change.state === "queued";
      if (isCancelable && change.roomId === roomId) {
        this.#remove(item);
      }
    }
  }

  discard(clientId: string): boolean {
    const item = this.#items.get(clientId);
    if (!item || item.change.state === "sent" || item.change.state === "stored") {
      return false;
    }
    this.#remove(item);
    return true;
  }

  async flush(): Promise<void> {
    const undoable = [...this.#items.values()].filter(({ change }) => isUndoable(change));
    for (const item of undoable) {
      this.#update(item, { dueAtMs: undefined });
    }
    // Send in parallel instead of in order, because the page may be about to unload. That also
    // closes the connection, which must not abort these requests.
    const { signal } = this.#connection.signal.aborted ? this.#connection : new AbortController();
    await Promise.all([this.#pump(), ...undoable.map((item) => this.#send(item, signal))]);
  }

  // -------------------------------------------------------------------------------------------
  // Lifecycle

  /** Loads the owner's stored changes and starts persisting. Call it once, before connecting. */
  async open(store: OutboxStore<StoredChange>, owner: string): Promise<void> {
    const stored = await this.#journal.open(store, owner);
    const later = [...this.#items];
    this.#items.clear();
    this.#restore(stored);
    for (const [clientId, item] of later) {
      this.#items.set(clientId, item);
    }
    void this.#pump();
  }

  /** Takes over the stored changes of another owner. */
  async adopt(from: string): Promise<void> {
    this.#restore(await this.#journal.adopt(from));
    void this.#pump();
  }

  /** Stops sending. Resolves when all pending writes are complete. */
  close(): Promise<void> {
    this.#isClosed = true;
    this.disconnected();
    for (const { timer } of this.#items.values()) {
      timer.stop();
    }
    return this.#journal.settled;
  }

  connected(): void {
    if (!this.#isClosed && this.#connection.signal.aborted) {
      this.#connection = new AbortController();
    }
    this.#retryTimer.stop();
    void this.#pump();
  }

  disconnected(): void {
    this.#connection.abort();
    this.#retryTimer.stop();
    this.#undoTimer.stop();
  }

  /** Confirms the pending changes that a message state from the server includes. */
  confirm(message: Message): void {
    for (const item of this.#items.values()) {
      const { roomId, seq, deed, state } = item.change;
      const isSameMessage = roomId === message.roomId && seq === message.seq;
      if (isSameMessage && !isPrivate(deed) && isApplied(message, deed)) {
        item.isConfirmed = true;
        if (state === "stored") {
          this.#remove(item);
        }
      }
    }
  }

  // -------------------------------------------------------------------------------------------
  // Items

  #add(message: MessageRef, deed: MessageAction, undoMs = 0): PendingChange {
    const { roomId, seq, messageId } = message;
    if (this.#isClosed) {
      throw new ClosedError("client closed");
    }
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
    if (this.#items.size - before.length >= this.#options.maxEntries) {
      throw new OutboxFullError(`${this.#options.maxEntries} changes pending`);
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
      this.#remove(other);
    }
    this.#persist(item);
    this.#pending.changed();
    void this.#pump();
    return change;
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

  #update(item: Item, next: Partial<PendingChange>): void {
    item.change = { ...item.change, ...next };
    this.#pending.changed();
  }

  #remove(item: Item): void {
    const { clientId, state } = item.change;
    item.timer.stop();
    if (this.#items.delete(clientId)) {
      this.#pending.changed();
      if (state !== "stored") {
        this.#journal.remove(clientId);
      }
    }
  }

  // -------------------------------------------------------------------------------------------
  // Sending

  /** Sends the queued changes one at a time. */
  #pump(): Promise<void> {
    if (!this.#isRunning) {
      this.#isRunning = true;
      this.#running = this.#run();
    }
    return this.#running;
  }

  async #run(): Promise<void> {
    while (!this.#connection.signal.aborted && !this.#retryTimer.isSet) {
      const queued = [...this.#items.values()].filter(({ change }) => change.state === "queued");
      const next = queued.find(({ change }) => !isUndoable(change));
      if (next === undefined) {
        const due = Math.min(...queued.map(({ change }) => change.dueAtMs ?? 0));
        if (queued.length > 0) {
          this.#undoTimer.set(due - Date.now(), () => this.#pump());
        }
        break;
      }
      await this.#send(next);
    }
    this.#isRunning = false;
  }

  async #send(item: Item, signal = this.#connection.signal): Promise<void> {
    if (signal.aborted || item.change.state !== "queued") {
      return;
    }
    this.#update(item, { state: "sent" });
    const { api, onNoteConflict } = this.#options;
    const { change, mayBeStored = false } = item;
    try {
      const { message, hasConflict } = isNoteEdit(change.deed)
        ? await sendNoteEdit(api, change, change.deed, mayBeStored, signal)
        : { message: await sendChange(api, change, signal), hasConflict: false };
      this.#backoff.reset();
      this.#onStored(item, message);
      if (message && hasConflict) {
        onNoteConflict(message);
      }
    } catch (error) {
      this.#onFailure(item, error, signal);
    }
  }

  #onStored(item: Item, message: Message | undefined): void {
    const { clientId, roomId, seq, deed } = item.change;
    this.#journal.remove(clientId);
    this.#update(item, { state: "stored" });
    if (message) {
      for (const other of this.#items.values()) {
        const { change } = other;
        if (change.roomId === roomId && change.seq === seq && change.state === "queued") {
          if (isNoteEdit(change.deed)) {
            other.change = { ...change, deed: mergeInto(message, change.deed) };
            break; // Later edits may build on this one, which the message lacks.
          }
          other.change = { ...change, deed: rebase(change.deed, { deed, now: message }) };
        }
      }
      this.#options.onMessage(message);
    }
    if (message || item.isConfirmed || isPrivate(deed)) {
      this.#remove(item);
    } else {
      item.timer.set(Math.min(CONFIRM_TIMEOUT_MS, this.#options.timing.confirmTimeoutMs), () =>
        this.#remove(item),
      );
    }
  }

  #onFailure(item: Item, error: unknown, signal: AbortSignal): void {
    item.mayBeStored ||= !(error instanceof ProblemError) || error.status >= 500;
    if (signal.aborted) {
      this.#update(item, { state: "queued" });
      return;
    }
    const refusal = toRefusal(error, this.#backoff.failures);
    if (refusal) {
      this.#backoff.reset();
      this.#update(item, { state: "refused", refusal });
      if (item.change.deed.kind === "edit") {
        this.#persist(item); // Keep the text that the user typed.
      } else {
        this.#remove(item);
      }
      this.#options.onRejected(item.change);
      return;
    }
    this.#update(item, { state: "queued" });
    const retryAfterMs = error instanceof ProblemError ? error.retryAfterMs : undefined;
    const waitMs = Math.max(this.#backoff.next(), retryAfterMs ?? 0);
    this.#retryTimer.set(waitMs, () => this.#pump());
  }
}

function isUndoable({ state, dueAtMs }: PendingChange): boolean {
  return state === "queued" && dueAtMs !== undefined && dueAtMs > Date.now();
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

/**
 * Returns the rejection if the error is permanent. An error without a code comes from a proxy and
 * is always retried.
 */
function toRefusal(error: unknown, failures: number): ChangeRefusal | undefined {
  if (!(error instanceof ProblemError) || error.code === "") {
    return undefined;
  }
  const { status, code, reason, detail } = error;
  const isTransient = status === 401 || status === 429 || status === 503;
  const isRefusal = status < 500 || failures + 1 >= MAX_FAILURES;
  return !isTransient && isRefusal ? { code, reason, message: detail } : undefined;
}
