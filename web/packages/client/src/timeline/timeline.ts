import type { KodamaApi } from "../api/kodama-api.js";
import type { MessageChangesApi } from "../api/messages/message-changes-api.js";
import { isInRoom } from "../api/messages/placement.js";
import type { HistoryRange } from "../api/messages/types.js";
import type { Message, MessagePage } from "../api/schemas.js";
import type { ChangeFeed } from "../changes/change-feed.js";
import type { PendingChange } from "../changes/types.js";
import type { RoomHead } from "../connection/types.js";
import { KodamaError, ProblemError, toError } from "../errors.js";
import type { KodamaEvents } from "../events.js";
import type { OutboxEntry } from "../outbox/types.js";
import { Computed } from "../runtime/readable.js";
import { sleep, Timer } from "../runtime/timing.js";
import type { Readable } from "../runtime/types.js";
import { MessageChangeTracker } from "./message-change-tracker.js";
import { MessageWindow, type NextPage } from "./message-window.js";
import { alignedPageBefore, FIRST_PAGE_SIZE, firstPage, PAGE_SIZE } from "./pages.js";
import { PendingChangeOverlay } from "./pending-change-overlay.js";
import type { RetainedRoom } from "./retained-room.js";
import type { PageFetcher, ReplyOptions, TimelineSnapshot, TimelineView } from "./types.js";

type TimelineEvents = Pick<
  KodamaEvents,
  "message" | "gap" | "restored" | "head" | "welcome" | "room"
>;

/** The client dependencies of a timeline. */
export interface TimelineSource extends ReplyOptions {
  readonly api: Pick<KodamaApi, "messages"> & {
    readonly changes: Pick<MessageChangesApi, "since">;
  };
  /** Replaces `api.messages`. */
  readonly fetchPage?: PageFetcher | undefined;
  /** Returns what a `TimelineCache` retains of a room. */
  readonly retained?: (roomId: string) => RetainedRoom | undefined;
  /** Present while a `TimelineCache` is reading its store. */
  readonly restoring?: Promise<void> | undefined;
  readonly userId: string;
  readonly changes: ChangeFeed;
  /** The local changes that the server has not confirmed. */
  readonly pendingChanges: Readable<readonly PendingChange[]>;
  readonly outbox: Readable<readonly OutboxEntry[]>;
  on<K extends keyof TimelineEvents>(
    event: K,
    listener: (value: TimelineEvents[K]) => void,
  ): () => void;
}

export function pageFetcher({ api, fetchPage }: TimelineSource): PageFetcher {
  return fetchPage ?? ((roomId, range, { signal }) => api.messages(roomId, range, { signal }));
}

/** The base delay after a fetch that made no progress, and the number of such fetches allowed. */
const RELOAD_DELAY_MS = 200;
const MAX_IDLE_LOADS = 5;

/** The delay before a retained copy tries again to catch up. */
const RETRY_DELAY_MS = 5_000;

/**
 * An observable view of one room. It loads the newest page, or the page around a starting message,
 * appends live messages, and fills gaps from the history. A pending message is replaced when its
 * confirmation arrives. Messages reflect edits, reactions and deletions, including local changes
 * that the server has not confirmed.
 *
 * The timeline holds a window of at most 2,000 messages that follows the reading position, so its
 * cost does not depend on the size of the room. While `hasAfter` is true, live messages are not
 * appended. Return to the end with `loadAfter`, page by page, or with `loadNewest`.
 */
export class Timeline implements Readable<TimelineView> {
  readonly roomId: string;
  readonly get: () => TimelineView;
  readonly subscribe: (listener: () => void) => () => void;
  readonly #client: TimelineSource;
  readonly #view: Computed<TimelineView>;
  readonly #cleanups: (() => void)[];
  readonly #abort = new AbortController();
  readonly #retryTimer = new Timer();
  readonly #window = new MessageWindow();
  readonly #changeTracker: MessageChangeTracker;
  readonly #overlay: PendingChangeOverlay;
  readonly #retained: RetainedRoom | undefined;
  #pending: readonly OutboxEntry[] = [];
  /** The starting message until the window is loaded and verified; undefined for the end. */
  #from: number | undefined;
  /** The highest `seq` that is known to exist. */
  #knownSeq = 0;
  #status: TimelineView["status"] = "loading";
  #error: Error | undefined;
  #isLoadingBefore = false;
  #isLoadingAfter = false;
  #isFilling = false;
  /** Whether the window must be replaced, because it is not contiguous with the newest messages. */
  #isStale = true;
  /** Whether the window is a retained copy that may be far behind, or from before a restore. */
  #isUnverified = false;
  #isClosed = false;

  /** @internal */
  constructor(client: TimelineSource, roomId: string, from: number | undefined) {
    this.roomId = roomId;
    this.#from = from;
    this.#client = client;
    this.#retained = client.retained?.(roomId);
    this.#view = new Computed(() => this.#compute());
    this.get = this.#view.get;
    this.subscribe = this.#view.subscribe;
    this.#pending = pendingIn(roomId, client.outbox.get());
    this.#changeTracker = new MessageChangeTracker(client.changes, roomId, {
      first: () => this.#window.first?.seq,
      all: () => this.#window.messages,
      replace: (states) => this.#window.replace(states) && this.#changed(),
      reload: () => this.#restart(),
      fetched: () => this.#retain(),
      since: (range) => client.api.changes.since(roomId, range, { signal: this.#abort.signal }),
    });
    this.#overlay = new PendingChangeOverlay(client.pendingChanges, roomId, client.userId, () =>
      this.#changed(),
    );
    this.#cleanups = [
      () => this.#overlay.close(),
      client.on("message", (message) => this.#onMessage(message)),
      client.on("gap", (gap) => {
        if (gap.roomId === roomId) {
          this.#knownSeq = Math.max(this.#knownSeq, gap.toSeq);
          this.#onGap();
        }
      }),
      client.on("restored", (room) => {
        if (room.roomId === roomId) {
          this.#restart(room.lastSeq);
        }
      }),
      client.on("head", (head) => this.#onHead(head)),
      client.on("welcome", ({ rooms }) => {
        const lastSeq = rooms.find((room) => room.roomId === roomId)?.lastSeq ?? 0;
        this.#knownSeq = Math.max(this.#knownSeq, lastSeq);
        if (this.#isUnverified) {
          this.#verify();
        }
        void this.#fill();
      }),
      client.outbox.subscribe(() => this.#outboxChanged()),
    ];
    void this.#open();
  }

  /** Loads the previous page. Does nothing unless `hasBefore`, or while it is loading one. */
  async loadBefore(): Promise<void> {
    const { first, hasBefore } = this.#window;
    if (!first || !hasBefore || this.#isLoadingBefore || this.#isClosed) {
      return;
    }
    this.#isLoadingBefore = true;
    this.#view.changed();
    const page = await this.#attempt(this.#fetchBefore(first.seq));
    // The window may have been replaced during the request.
    if (page && this.#window.first?.seq === first.seq) {
      this.#window.prepend(page);
      this.#changeTracker.joined(page.rev);
    }
    this.#isLoadingBefore = false;
    this.#trim();
    this.#changed();
  }

  /** Loads the next page. Does nothing unless `hasAfter`, or while it is loading one. */
  async loadAfter(): Promise<void> {
    const { lastSeq, hasAfter } = this.#window;
    if (!hasAfter || this.#isLoadingAfter || this.#isClosed) {
      return;
    }
    this.#isLoadingAfter = true;
    this.#view.changed();
    const page = await this.#attempt(this.#fetchAfter(PAGE_SIZE));
    if (page && this.#window.lastSeq === lastSeq) {
      this.#window.extend(page);
      this.#changeTracker.joined(page.rev);
    }
    this.#isLoadingAfter = false;
    this.#trim();
    this.#changed();
    if (page) {
      // Fetch the live messages that arrived during the request.
      await this.#fill();
    }
  }

  /** Replaces the window with the newest page. Does nothing unless `hasAfter`. */
  async loadNewest(): Promise<void> {
    if (this.#window.hasAfter) {
      this.#isStale = true;
      this.#from = undefined;
      this.#showCopy(this.#retained?.find());
      await this.#fill();
    }
  }

  /**
   * Replaces the window with the messages around `seq`. Does nothing if that message does not
   * exist.
   */
  async loadAround(seq: number): Promise<void> {
    const copy = this.#retained?.find(seq);
    if (copy?.messages.some((message) => message.seq === seq) && this.#showCopy(copy, seq)) {
      return this.#fill();
    }
    const page = await this.#attempt(this.#fetchPage({ aroundSeq: seq, limit: PAGE_SIZE }));
    if (!page) {
      const isNotFound = this.#error instanceof ProblemError && this.#error.code === "not_found";
      this.#error = isNotFound ? undefined : this.#error;
      this.#changed();
      return;
    }
    this.#window.move(page, seq);
    this.#changeTracker.reset(page.rev);
    this.#setVerified();
    this.#isStale = false;
    this.#changed();
    await this.#fill();
  }

  /**
   * Sets the reading position. The messages farthest from it are evicted first. By default it is
   * where the last page was added.
   */
  reading(seq: number): void {
    this.#window.reading(seq);
  }

  /** Retries after the status `failed`. This also happens automatically after each reconnect. */
  retry(): void {
    if (this.#status === "failed") {
      this.#status = "loading";
      this.#changed();
      void this.#fill();
    }
  }

  /** Loads the messages and changes up to a position of the room. Only a preview needs this. */
  advance(lastSeq: number, lastRev: number): void {
    this.#knownSeq = Math.max(this.#knownSeq, lastSeq);
    this.#changeTracker.observe(lastRev);
    void this.#fill();
  }

  close(): void {
    if (!this.#isClosed) {
      this.#retained?.release(this.#window.readingSeq);
    }
    this.#isClosed = true;
    this.#abort.abort();
    this.#retryTimer.stop();
    this.#changeTracker.close();
    for (const cleanup of this.#cleanups) {
      cleanup();
    }
  }

  /** Whether the window is stale, or should end with the newest message but does not. */
  get #isBehind(): boolean {
    const { hasAfter, lastSeq } = this.#window;
    return this.#isStale || (!hasAfter && lastSeq < this.#knownSeq);
  }

  /** The room's last `seq` as far as it is known, or else 0. */
  get #endSeq(): number {
    const listed = this.#retained?.version?.lastSeq ?? this.#client.lastSeqOf?.(this.roomId);
    return Math.max(this.#knownSeq, listed ?? 0);
  }

  /** Whether a long run of replies probably follows the window, and may be skipped. */
  get #isBeforeReplies(): boolean {
    const isFarFromEnd = this.#endSeq === 0 || this.#endSeq - this.#window.lastSeq > PAGE_SIZE;
    return !!this.#client.skipReplies && isFarFromEnd && this.#window.endsWithReplies;
  }

  #compute(): TimelineView {
    return {
      status: this.#status,
      messages: this.#overlay.of(this.#window.messages),
      pending: this.#withoutConfirmed(this.#pending),
      hasBefore: this.#window.hasBefore,
      loadingBefore: this.#isLoadingBefore,
      hasAfter: this.#window.hasAfter,
      loadingAfter: this.#isLoadingAfter,
      ...this.#window.skipped,
      ...(this.#window.expiredSeq > 0 && { expiredSeq: this.#window.expiredSeq }),
      ...(this.#error && { error: this.#error }),
    };
  }

  #changed(): void {
    if (!this.#isClosed) {
      this.#retain();
      this.#view.changed();
    }
  }

  #outboxChanged(): void {
    const pending = pendingIn(this.roomId, this.#client.outbox.get());
    const isSame =
      pending.length === this.#pending.length &&
      pending.every((entry, index) => entry === this.#pending[index]);
    if (!isSame) {
      this.#pending = pending;
      this.#changed();
    }
  }

  /** Returns the entries that are not among the loaded messages yet. */
  #withoutConfirmed(pending: readonly OutboxEntry[]): readonly OutboxEntry[] {
    if (pending.length === 0) {
      return pending;
    }
    const { userId } = this.#client;
    const own = this.#window.messages.filter((message) => message.userId === userId);
    const confirmed = new Set(own.map((message) => message.clientId));
    return pending.filter((entry) => !confirmed.has(entry.clientId));
  }

  #onMessage(message: Message): void {
    const { lastSeq, hasAfter } = this.#window;
    if (message.roomId !== this.roomId || (message.seq <= lastSeq && !this.#isStale)) {
      return;
    }
    this.#knownSeq = Math.max(this.#knownSeq, message.seq);
    if (!this.#isStale && !hasAfter && this.#window.append([message])) {
      this.#trim();
      this.#changed();
    } else {
      void this.#fill();
    }
  }

  #onHead({ roomId, lastSeq, lastRev, expiredSeq }: RoomHead): void {
    if (roomId !== this.roomId) {
      return;
    }
    if (expiredSeq < this.#window.expiredSeq) {
      this.#restart();
    }
    this.#knownSeq = Math.max(this.#knownSeq, lastSeq);
    const isExpired = this.#window.expire(expiredSeq);
    this.#changeTracker.observe(lastRev);
    if (isExpired || this.#isBehind) {
      void this.#fill();
    }
  }

  /** Reloads the window, because the server was restored from a backup. */
  #restart(lastSeq = this.#retained?.version?.lastSeq ?? this.#knownSeq): void {
    this.#knownSeq = lastSeq;
    this.#isStale = true;
    this.#isUnverified = false;
    this.#window.expire(0);
    this.#changeTracker.clear();
    this.#retained?.clear();
    void this.#fill();
  }

  /** Trims the window, unless a page is loading: that page would no longer be adjacent. */
  #trim(): void {
    if (!this.#isLoadingBefore && !this.#isLoadingAfter) {
      this.#window.trim();
    }
  }

  /**
   * Handles a gap. A reader at the end moves to the newest page; any other reader stays in place.
   */
  #onGap(): void {
    if (this.#window.isReadAtEnd) {
      this.#isStale = true;
      void this.#fill();
    } else {
      this.#window.detach();
      this.#changed();
    }
  }

  // -------------------------------------------------------------------------------------------
  // Retained copies

  async #open(): Promise<void> {
    if (this.#client.restoring) {
      this.#isFilling = true;
      await this.#client.restoring;
      this.#isFilling = false;
    }
    this.#showCopy(this.#retained?.find(this.#from), this.#from);
    await this.#fill();
  }

  /** Replaces the window with a copy, to be read at `seq`. Returns false if there is none. */
  #showCopy(copy: TimelineSnapshot | undefined, seq?: number): boolean {
    if (!copy || this.#isClosed) {
      return false;
    }
    this.#window.restore(copy, seq);
    this.#changeTracker.reset(copy.rev);
    this.#from = seq;
    this.#status = "ready";
    this.#isStale = false;
    this.#isUnverified = true;
    this.#verify();
    this.#changed();
    return true;
  }

  /** Compares the copy with the room's version, if that is known yet. */
  #verify(): void {
    const version = this.#retained?.version;
    if (!this.#retained?.findAny()) {
      this.#restart(); // The cache has discarded the copy.
    } else if (version) {
      this.#knownSeq = Math.max(this.#knownSeq, version.lastSeq);
      this.#changeTracker.observe(version.lastRev);
      if (!this.#isBehind) {
        this.#setVerified();
      }
    }
  }

  #setVerified(): void {
    this.#isUnverified = false;
    this.#from = undefined;
  }

  #retain(): void {
    const rev = this.#changeTracker.currentRev;
    if (rev !== undefined && !this.#isStale && !this.#isUnverified && !this.#isClosed) {
      this.#retained?.save(this.#window.snapshot(this.roomId, rev));
    }
  }

  /** Shows any retained messages after a failed load, unless the server denied access. */
  #fallBack(error: unknown): void {
    if (error instanceof ProblemError && ["not_found", "not_allowed"].includes(error.code)) {
      this.#retained?.clear();
      return;
    }
    if (this.#isStale) {
      this.#showCopy(this.#retained?.findAny(), this.#from);
    }
    if (this.#isUnverified && this.#isBehind && !this.#isClosed) {
      this.#retryTimer.set(RETRY_DELAY_MS, () => this.#fill());
    }
  }

  // -------------------------------------------------------------------------------------------
  // Loading

  /** Returns a page of history, or undefined after storing the failure in `#error`. */
  async #attempt(request: Promise<NextPage | undefined>): Promise<NextPage | undefined> {
    try {
      const page = await request;
      this.#error = undefined;
      return page;
    } catch (error) {
      this.#error = toError(error);
      return undefined;
    }
  }

  /** Loads pages, one at a time, until the window includes the newest known message. */
  async #fill(): Promise<void> {
    if (this.#isFilling || this.#isClosed) {
      return;
    }
    this.#isFilling = true;
    try {
      for (let idle = 0; !this.#isClosed && this.#isBehind;) {
        const before = this.#window.lastSeq;
        await this.#load();
        idle = this.#window.lastSeq > before ? 0 : idle + 1;
        if (idle > 1) {
          // A live message can arrive before it is visible in the history.
          await sleep(RELOAD_DELAY_MS * idle);
        }
        if (idle > MAX_IDLE_LOADS) {
          throw new KodamaError(`cannot load message ${this.#knownSeq}`);
        }
      }
      this.#status = "ready";
      this.#error = undefined;
    } catch (error) {
      this.#fallBack(error);
      this.#status = this.#isStale ? "failed" : "ready";
      this.#error = toError(error);
    } finally {
      this.#isFilling = false;
      this.#changed();
    }
  }

  async #load(): Promise<void> {
    const isFarBehind = this.#isUnverified && this.#knownSeq - this.#window.lastSeq >= PAGE_SIZE;
    if (this.#isStale || (isFarBehind && this.#from === undefined && this.#window.isReadAtEnd)) {
      await this.#loadFirstPage();
      this.#isStale = false;
      await this.#loadAroundReplies();
    } else if (isFarBehind || this.#from !== undefined) {
      // The missing messages are history. A view would scroll past them if they arrived as live ones.
      this.#window.detach();
      await this.loadAfter();
    } else {
      const page = await this.#fetchAfter(this.#isUnverified ? PAGE_SIZE : FIRST_PAGE_SIZE);
      if (page) {
        this.#window.appendPage(page);
        this.#changeTracker.joined(page.rev);
        this.#trim();
      }
    }
  }

  /** Loads the page around the starting message, or else the newest page. */
  async #loadFirstPage(): Promise<void> {
    const from = this.#from;
    let page = await this.#fetchPage(firstPage(from), this.#status !== "ready");
    if (from === undefined) {
      this.#window.reset(page);
    } else if (page.messages.length > 0) {
      this.#window.move(page, from);
    } else {
      page = await this.#fetchPage(firstPage());
      this.#window.reset(page);
    }
    this.#changeTracker.reset(page.rev);
    this.#setVerified();
  }

  async #fetchBefore(seq: number): Promise<MessagePage> {
    if (this.#client.skipReplies && this.#window.startsWithReplies) {
      return this.#fetchPage({ beforeSeq: seq, limit: PAGE_SIZE, inRoom: true });
    }
    if (this.#retained) {
      const page = await this.#fetchPage(alignedPageBefore(seq));
      // The server shortens a page of very large messages, which can leave only the overlap.
      if (!page.hasMore || page.messages.some((message) => message.seq < seq)) {
        return page;
      }
    }
    return this.#fetchPage({ beforeSeq: seq, limit: PAGE_SIZE });
  }

  /**
   * Fetches the page after the window. For an unverified copy it includes the last message: if that
   * differs, the room was restored and has grown again, so this restarts and returns undefined.
   * That covers servers and copies without epochs.
   */
  async #fetchAfter(limit: number): Promise<NextPage | undefined> {
    const { lastSeq, skipped } = this.#window;
    const last = this.#isUnverified && !skipped.skippedSeq ? this.#window.last : undefined;
    const page = await (!last && this.#isBeforeReplies
      ? this.#fetchPastReplies()
      : this.#fetchPage({ afterSeq: lastSeq - (last ? 1 : 0), limit }));
    if (last && page.messages[0]?.messageId !== last.messageId) {
      this.#restart();
      return undefined;
    }
    this.#setVerified();
    return page;
  }

  /** Fetches the messages after the window without thread replies, and optionally some before its end. */
  async #fetchPastReplies(isAround = false): Promise<NextPage> {
    const afterSeq = this.#window.lastSeq;
    // Read before the request, so that the page covers at least this position.
    const endSeq = this.#endSeq;
    const range = isAround ? { aroundSeq: afterSeq } : { afterSeq };
    const page = await this.#fetchPage({ ...range, limit: PAGE_SIZE, inRoom: true });
    return { ...page, withoutReplies: { afterSeq, upToSeq: page.hasMore ? 0 : endSeq } };
  }

  /** Extends a first page that has little to show in both directions, with one request. */
  async #loadAroundReplies(): Promise<void> {
    const { lastSeq, readingSeq, hasAfter, messages } = this.#window;
    if (
      !hasAfter ||
      !this.#isBeforeReplies ||
      messages.filter(isInRoom).length >= FIRST_PAGE_SIZE
    ) {
      return;
    }
    this.#isLoadingBefore = this.#isLoadingAfter = true;
    const page = await this.#attempt(this.#fetchPastReplies(true));
    this.#isLoadingBefore = this.#isLoadingAfter = false;
    if (page && this.#window.lastSeq === lastSeq) {
      this.#window.prepend({ ...page, hasMore: page.hasBefore ?? true });
      this.#window.extend(page);
      this.#window.reading(readingSeq);
      this.#changeTracker.joined(page.rev);
    }
  }

  #fetchPage(range: HistoryRange, isFirst = false): Promise<MessagePage> {
    return pageFetcher(this.#client)(this.roomId, range, { signal: this.#abort.signal, isFirst });
  }
}

function pendingIn(roomId: string, entries: readonly OutboxEntry[]): readonly OutboxEntry[] {
  return entries.filter((entry) => entry.roomId === roomId);
}
