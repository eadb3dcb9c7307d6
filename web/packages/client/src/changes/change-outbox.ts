import type { Message } from "../api/schemas.js";
import { ClosedError, ProblemError } from "../errors.js";
import type { OutboxStore } from "../outbox/types.js";
import { Backoff } from "../runtime/backoff.js";
import { Timer, type Timing } from "../runtime/timing.js";
import type { Readable } from "../runtime/types.js";
import { ChangeQueue, type Item } from "./change-queue.js";
import { isNoteEdit, sendNoteEdit } from "./note-edit.js";
import { isPrivate } from "./pending-change.js";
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
  readonly timing: Timing;
  readonly random: () => number;
  /** Called with the current state of a message from an HTTP response. */
  readonly onMessage: (message: Message) => void;
  readonly onRejected: (change: PendingChange) => void;
  readonly onNoteConflict: (note: Message) => void;
  readonly onError: (error: Error) => void;
}

/** How long an accepted change stays applied locally while waiting for the server to publish it. */
const CONFIRM_TIMEOUT_MS = 3_000;

/** After this many failures a change is rejected, so that it does not block the others. */
const MAX_FAILURES = 5;

/** Sends the queued changes in order while the client is connected, and retries after failures. */
export class ChangeOutbox {
  readonly #options: ChangeOutboxOptions;
  readonly #queue: ChangeQueue;
  /** Runs during the backoff after a failed request. */
  readonly #retryTimer = new Timer();
  /** Runs until the next undo period ends. */
  readonly #undoTimer = new Timer();
  readonly #backoff: Backoff;
  #connection = new AbortController();
  #isRunning = false;
  #running = Promise.resolve();
  #isClosed = false;

  constructor(options: ChangeOutboxOptions) {
    this.#options = options;
    this.#queue = new ChangeQueue(options.maxEntries, options.onError);
    const { timing, random } = options;
    this.#backoff = new Backoff(timing.backoffBaseMs, timing.backoffCapMs, random);
    this.#connection.abort();
  }

  get pending(): Readable<readonly PendingChange[]> {
    return this.#queue.pending;
  }

  /** Queues a change. `discard` can undo it for `undoMs`. */
  add(message: MessageRef, deed: MessageAction, undoMs?: number): PendingChange {
    if (this.#isClosed) {
      throw new ClosedError("client closed");
    }
    const change = this.#queue.add(message, deed, undoMs);
    void this.#pump();
    return change;
  }

  discard(clientId: string): boolean {
    return this.#queue.discard(clientId);
  }

  /** Cancels the unsent `markUnread` changes of a room after the user has read it again. */
  cancelUnread(roomId: string): void {
    for (const item of this.#queue.queued) {
      if (item.change.deed.kind === "markUnread" && item.change.roomId === roomId) {
        this.#queue.remove(item);
      }
    }
  }

  confirm(message: Message): void {
    this.#queue.confirm(message);
  }

  async flush(): Promise<void> {
    const undoable = this.#queue.queued.filter(({ change }) => isUndoable(change));
    for (const item of undoable) {
      this.#queue.update(item, { dueAtMs: undefined });
    }
    // Send in parallel instead of in order, because the page may be about to unload. That also
    // closes the connection, which must not abort these requests.
    const { signal } = this.#connection.signal.aborted ? this.#connection : new AbortController();
    await Promise.all([this.#pump(), ...undoable.map((item) => this.#send(item, signal))]);
  }

  async open(store: OutboxStore<StoredChange>, owner: string): Promise<void> {
    await this.#queue.open(store, owner);
    void this.#pump();
  }

  async adopt(from: string): Promise<void> {
    await this.#queue.adopt(from);
    void this.#pump();
  }

  /** Stops sending. Resolves when all pending writes are complete. */
  close(): Promise<void> {
    this.#isClosed = true;
    this.disconnected();
    return this.#queue.close();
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
      const { queued } = this.#queue;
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
    this.#queue.update(item, { state: "sent" });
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
    this.#queue.markStored(item, message);
    if (message) {
      this.#options.onMessage(message);
    }
    if (message || item.isConfirmed || isPrivate(item.change.deed)) {
      this.#queue.remove(item);
    } else {
      item.timer.set(Math.min(CONFIRM_TIMEOUT_MS, this.#options.timing.confirmTimeoutMs), () =>
        this.#queue.remove(item),
      );
    }
  }

  #onFailure(item: Item, error: unknown, signal: AbortSignal): void {
    item.mayBeStored ||= !(error instanceof ProblemError) || error.status >= 500;
    if (signal.aborted) {
      this.#queue.update(item, { state: "queued" });
      return;
    }
    const refusal = toRefusal(error, this.#backoff.failures);
    if (refusal) {
      this.#backoff.reset();
      this.#queue.markRefused(item, refusal);
      this.#options.onRejected(item.change);
      return;
    }
    this.#queue.update(item, { state: "queued" });
    const retryAfterMs = error instanceof ProblemError ? error.retryAfterMs : undefined;
    const waitMs = Math.max(this.#backoff.next(), retryAfterMs ?? 0);
    this.#retryTimer.set(waitMs, () => this.#pump());
  }
}

function isUndoable({ dueAtMs }: PendingChange): boolean {
  return dueAtMs !== undefined && dueAtMs > Date.now();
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
