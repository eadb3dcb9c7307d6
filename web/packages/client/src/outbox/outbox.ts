import { extrasOf } from "../api/messages/extras.js";
import { placementOf } from "../api/messages/placement.js";
import type { Message } from "../api/schemas.js";
import type { FrameSender } from "../connection/connection.js";
import type { ErrorFrame } from "../connection/frames.js";
import type { Refusal } from "../connection/types.js";
import { ClosedError, KodamaError, OutboxFullError, RefusedError } from "../errors.js";
import { Backoff } from "../runtime/backoff.js";
import { Computed } from "../runtime/readable.js";
import { Timer, type Timing } from "../runtime/timing.js";
import type { Readable } from "../runtime/types.js";
import { isUuid, randomUuid } from "../runtime/uuid.js";
import { OutboxJournal } from "./outbox-journal.js";
import { type OutboxItem, OutboxLanes } from "./outbox-lanes.js";
import type { OutboxEntry, OutboxStore, SendOptions, StoredEntry } from "./types.js";

export interface OutboxOptions {
  readonly maxEntries: number;
  readonly timing: Timing;
  readonly random: () => number;
  readonly onChange: (entry: OutboxEntry) => void;
  readonly onError: (error: Error) => void;
}

/** The number of retries after `internal` errors before a message counts as rejected. */
const MAX_INTERNAL_ERRORS = 5;

/** The maximum number of acked messages that wait for confirmation. The oldest is dropped. */
const MAX_ACKED = 1_000;

interface Waiter {
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
}

/**
 * Tracks each outgoing message until the server has assigned its `seq`. A message is persisted,
 * then sent, and resent until the server acknowledges it; the server deduplicates resends. The
 * messages of a room are sent one at a time, so a delayed message also delays the later ones.
 */
export class Outbox {
  readonly #options: OutboxOptions;
  readonly #items = new Map<string, OutboxItem>();
  readonly #waiters = new Map<string, Waiter[]>();
  readonly #journal: OutboxJournal<StoredEntry>;
  readonly #lanes: OutboxLanes;
  readonly #entries = new Computed<readonly OutboxEntry[]>(() =>
    Array.from(this.#items.values(), (item) => item.entry),
  );
  /** Acked messages that `forgetAcked` dropped, at most `MAX_ACKED`. The server can still reject them. */
  #forgotten: readonly OutboxItem[] = [];
  #acked = 0;
  #isClosed = false;

  constructor(options: OutboxOptions) {
    this.#options = options;
    this.#journal = new OutboxJournal(options.onError);
    this.#lanes = new OutboxLanes({
      timing: options.timing,
      onSent: (item) => this.#update(item, { state: "sent" }),
      onRequeued: (item) => this.#update(item, { state: "queued" }),
    });
  }

  get entries(): Readable<readonly OutboxEntry[]> {
    return this.#entries;
  }

  /** Loads the owner's stored entries and starts persisting. Call it once, before connecting. */
  async open(store: OutboxStore, owner: string): Promise<void> {
    const kept = await this.#journal.open(store, owner);
    // Stored entries go before messages that were added while the store was loading.
    const later = [...this.#items.values()];
    this.#items.clear();
    this.#lanes.clear();
    this.#restore(kept);
    for (const item of later) {
      if (!this.#items.has(item.entry.clientId)) {
        this.#enqueue(item);
      }
    }
  }

  /** Takes over the stored entries of another owner. */
  async adopt(from: string): Promise<void> {
    this.#restore(await this.#journal.adopt(from));
    this.#lanes.pump();
  }

  add(roomId: string, content: string, options: SendOptions): OutboxEntry {
    if (this.#isClosed) {
      throw new ClosedError("client closed");
    }
    const clientId = options.clientId?.toLowerCase() ?? randomUuid();
    if (!isUuid(clientId)) {
      throw new RefusedError("bad_request", "clientId must be a UUID");
    }
    const known = this.#items.get(clientId);
    if (known) {
      return known.entry;
    }
    if (this.#items.size - this.#acked >= this.#options.maxEntries) {
      throw new OutboxFullError(`${this.#options.maxEntries} messages pending`);
    }
    const messageType = options.messageType ?? "text";
    const message = {
      ...{ clientId, roomId, content, messageType, createdAtMs: Date.now() },
      ...placementOf(options),
      ...extrasOf(options),
      ...(options.files?.length && { files: options.files }),
    };
    const item = this.#createItem({ ...message, state: "queued" }, false, false);
    this.#enqueue(item);
    this.#changed(item);
    this.#persist(item);
    return item.entry;
  }

  acked(clientId: string): Promise<void> {
    const entry = this.#items.get(clientId)?.entry;
    if (!entry) {
      return Promise.reject(new KodamaError(`no message ${clientId} in the outbox`));
    }
    if (entry.state === "acked") {
      return Promise.resolve();
    }
    if (entry.refusal) {
      return Promise.reject(toRefusedError(entry.refusal));
    }
    return new Promise((resolve, reject) => {
      const waiters = this.#waiters.get(clientId) ?? [];
      waiters.push({ resolve, reject });
      this.#waiters.set(clientId, waiters);
    });
  }

  retry(clientId: string): void {
    const item = this.#items.get(clientId);
    if (!item?.entry.refusal || this.#isClosed) {
      return;
    }
    // Move the message to the end of the queue.
    this.#items.delete(clientId);
    const { refusal: _, ...message } = item.entry;
    const retried = this.#createItem({ ...message, state: "queued" }, false, item.isInherited);
    this.#enqueue(retried);
    this.#changed(retried);
    this.#persist(retried);
  }

  discard(clientId: string): boolean {
    const item = this.#items.get(clientId);
    if (!item || (item.entry.state !== "queued" && item.entry.state !== "refused")) {
      return false;
    }
    this.#settle(clientId, new ClosedError("message discarded"));
    this.#remove(item);
    return true;
  }

  /** Stops sending. Resolves when all pending writes are complete. */
  close(): Promise<void> {
    this.#isClosed = true;
    this.#lanes.close();
    for (const [clientId, item] of this.#items) {
      item.timer.stop();
      this.#settle(clientId, new ClosedError("client closed"));
    }
    return this.settled;
  }

  /** Resolves when all messages added so far are persisted. */
  get settled(): Promise<void> {
    return this.#journal.settled;
  }

  // -------------------------------------------------------------------------------------------
  // Connection events

  connected(link: FrameSender): void {
    this.#lanes.open(link);
  }

  disconnected(): void {
    this.#lanes.close();
  }

  /**
   * Handles a close caused by an oversized frame. If only one message was in flight, rejects it.
   * Otherwise the next connection sends one message at a time to find the cause.
   */
  frameTooLarge(): void {
    const [suspect, ...others] = this.#lanes.inFlight;
    const isFound = suspect !== undefined && others.length === 0;
    this.#lanes.isSerial = !isFound;
    if (isFound) {
      this.#reject(suspect, { code: "too_large", message: "frame too large" });
    }
  }

  ack(clientId: string): void {
    const item = this.#items.get(clientId);
    if (item?.entry.state === "sent" || item?.entry.state === "queued") {
      this.#onAccepted(item);
    }
  }

  /** Confirms the entry that matches a received message of this user. This can precede the ack. */
  confirm(message: Message): void {
    const item = this.#items.get(message.clientId);
    if (item && item.entry.roomId === message.roomId) {
      if (item.entry.state !== "acked") {
        this.#onAccepted(item);
      }
      this.#remove(item, { ...item.entry, state: "confirmed", seq: message.seq });
    }
  }

  /** Drops a room's acked messages, whose confirmations will not be delivered. */
  forgetAcked(roomId: string): void {
    for (const item of [...this.#items.values()]) {
      if (item.entry.roomId === roomId && item.entry.state === "acked") {
        this.#remove(item);
        this.#forgotten = [...this.#forgotten, item].slice(-MAX_ACKED);
      }
    }
  }

  onError(frame: ErrorFrame & { readonly clientId: string }): void {
    const item =
      this.#items.get(frame.clientId) ??
      this.#forgotten.find(({ entry }) => entry.clientId === frame.clientId);
    if (!item || item.entry.state === "refused") {
      return;
    }
    const { code, reason, message, retryAfterMs } = frame;
    const isTransient = isRetryable(frame, item.backoff.failures);
    // After the ack, `internal` means that the server could not store the message and parked it.
    if (!isTransient || (item.entry.state === "acked" && code === "internal")) {
      this.#reject(item, {
        code,
        reason,
        message: message ?? "",
        ...(retryAfterMs && { retryAfterMs }),
      });
    } else if (item.entry.state === "sent") {
      // `retryAfterMs` is a minimum. Jitter spreads out clients that were rejected together.
      const backoffMs = item.backoff.next();
      const jitter = 1 + this.#options.random() / 5;
      const waitMs = retryAfterMs === undefined ? backoffMs : retryAfterMs * jitter;
      if (code === "rate_limited") {
        this.#lanes.pauseAll(waitMs);
      } else if (code === "busy") {
        item.entry = { ...item.entry, busyReason: reason };
      }
      this.#lanes.pause(item, waitMs);
    }
    // Otherwise the error is for an earlier attempt, and the current attempt gets another response.
  }

  // -------------------------------------------------------------------------------------------
  // Items

  #createItem(entry: OutboxEntry, isStored: boolean, isInherited: boolean): OutboxItem {
    const { timing, random } = this.#options;
    const backoff = new Backoff(timing.backoffBaseMs, timing.backoffCapMs, random);
    return { entry, isStored, isInherited, backoff, timer: new Timer() };
  }

  #restore(kept: readonly StoredEntry[]): void {
    for (const entry of kept) {
      const { owner: _, order: __, refusal, ...message } = entry;
      if (this.#items.has(message.clientId)) {
        continue;
      }
      if (refusal) {
        const item = this.#createItem({ ...message, state: "refused", refusal }, true, true);
        this.#items.set(message.clientId, item);
      } else {
        this.#enqueue(this.#createItem({ ...message, state: "queued" }, true, true));
      }
    }
    if (kept.length > 0) {
      this.#entries.changed();
    }
  }

  #enqueue(item: OutboxItem): void {
    this.#items.set(item.entry.clientId, item);
    this.#lanes.push(item);
  }

  /** Persists a message, and then releases it for sending. */
  #persist(item: OutboxItem): void {
    const { clientId } = item.entry;
    const release = () => {
      item.isStored = true;
      this.#lanes.pump();
    };
    // A store that hangs must not block the message forever.
    const timeout = new Timer();
    timeout.set(this.#options.timing.storeWaitMs, release);
    const kept = this.#journal.put(() => {
      const isNeeded = this.#items.get(clientId) === item && item.entry.state !== "acked";
      return isNeeded ? toStored(item.entry) : undefined;
    });
    void kept.finally(() => {
      timeout.stop();
      release();
    });
  }

  #onAccepted(item: OutboxItem): void {
    const { clientId } = item.entry;
    this.#lanes.remove(item);
    if (this.#lanes.isEmpty) {
      this.#lanes.isSerial = false;
    }
    this.#journal.remove(clientId);
    this.#acked++;
    this.#update(item, { state: "acked" });
    this.#settle(clientId);
    if (item.isInherited) {
      item.timer.set(this.#options.timing.confirmTimeoutMs, () => this.#remove(item));
    } else if (this.#acked > MAX_ACKED) {
      const oldest = [...this.#items.values()].find((other) => other.entry.state === "acked");
      if (oldest) {
        this.#remove(oldest);
      }
    }
    this.#lanes.pump();
  }

  #reject(item: OutboxItem, refusal: Refusal): void {
    this.#lanes.remove(item);
    item.timer.stop();
    const { clientId, state } = item.entry;
    if (state === "acked" && this.#items.has(clientId)) {
      this.#acked--;
    }
    this.#items.set(clientId, item);
    this.#update(item, { state: "refused", refusal });
    this.#settle(clientId, toRefusedError(refusal));
    this.#persist(item);
    this.#lanes.pump();
  }

  /** Removes a message from the outbox. `last` is the final state to report, if any. */
  #remove(item: OutboxItem, last?: OutboxEntry): void {
    const { clientId, state } = item.entry;
    this.#lanes.remove(item);
    item.timer.stop();
    this.#items.delete(clientId);
    if (state === "acked") {
      this.#acked--;
    } else {
      this.#journal.remove(clientId);
    }
    this.#entries.changed();
    if (last) {
      this.#options.onChange(last);
    }
    this.#lanes.pump();
  }

  #update(item: OutboxItem, change: Partial<OutboxEntry>): void {
    item.entry = { ...item.entry, ...change };
    this.#changed(item);
  }

  #changed(item: OutboxItem): void {
    this.#entries.changed();
    this.#options.onChange(item.entry);
  }

  #settle(clientId: string, error?: Error): void {
    const waiters = this.#waiters.get(clientId) ?? [];
    this.#waiters.delete(clientId);
    for (const waiter of waiters) {
      if (error) {
        waiter.reject(error);
      } else {
        waiter.resolve();
      }
    }
  }
}

/** Returns the persisted form of an entry. */
function toStored(entry: OutboxEntry): Omit<StoredEntry, "owner" | "order"> {
  const { clientId, roomId, content, messageType, createdAtMs, files, refusal } = entry;
  return {
    ...{ clientId, roomId, content, messageType, createdAtMs },
    ...placementOf(entry),
    ...extrasOf(entry),
    ...(files && { files }),
    ...(refusal && { refusal }),
  };
}

/** Returns whether resending the same message may succeed. */
function isRetryable({ code, retryAfterMs }: ErrorFrame, internalFailures: number): boolean {
  switch (code) {
    case "busy":
    case "rate_limited":
      return true;
    case "not_allowed":
      // Slow mode can last hours, so the application decides whether to resend.
      return false;
    case "internal":
      return internalFailures < MAX_INTERNAL_ERRORS;
    default:
      // An unknown code from a later server is retryable if it has a retry delay.
      return retryAfterMs !== undefined;
  }
}

function toRefusedError({ code, message, retryAfterMs, reason }: Refusal): RefusedError {
  return new RefusedError(code, message, retryAfterMs, reason);
}
