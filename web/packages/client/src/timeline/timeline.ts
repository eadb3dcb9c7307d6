import type { KodamaApi } from "../api/kodama-api.js";
import type { MessageChangesApi } from "../api/messages/message-changes-api.js";
import type { HistoryRange, Message, MessagePage } from "../api/messages/types.js";
import type { ChangeFeed } from "../changes/change-feed.js";
import type { PendingChange } from "../changes/types.js";
import { KodamaError, ProblemError, toError } from "../errors.js";
import type { KodamaEvents } from "../events.js";
import type { OutboxEntry } from "../outbox/types.js";
import { Computed } from "../runtime/readable.js";
import { sleep } from "../runtime/timing.js";
import type { Readable } from "../runtime/types.js";
import { MessageChangeTracker } from "./message-change-tracker.js";
import { MessageWindow } from "./message-window.js";
import { FIRST_PAGE_SIZE, firstPage, PAGE_SIZE } from "./pages.js";
import { PendingChangeOverlay } from "./pending-change-overlay.js";
import type { TimelineView } from "./types.js";

/** The client dependencies of a timeline. */
export interface TimelineSource {
  readonly api: Pick<KodamaApi, "messages"> & {
    readonly changes: Pick<MessageChangesApi, "since">;
  };
  readonly userId: string;
  readonly changes: ChangeFeed;
  /** The local changes that the server has not confirmed. */
  readonly pendingChanges: Readable<readonly PendingChange[]>;
  readonly outbox: Readable<readonly OutboxEntry[]>;
  on<K extends keyof KodamaEvents>(
    event: K,
    listener: (value: KodamaEvents[K]) => void,
  ): () => void;
}

/** The base delay after a fetch that made no progress, and the number of such fetches allowed. */
const RELOAD_DELAY_MS = 200;
const MAX_IDLE_LOADS = 5;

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
  readonly #window = new MessageWindow();
  readonly #changeTracker: MessageChangeTracker;
  readonly #overlay: PendingChangeOverlay;
  #pending: readonly OutboxEntry[] = [];
  /** The starting message until the first page is loaded; undefined for the newest page. */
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
  #isClosed = false;

  /** @internal */
  constructor(client: TimelineSource, roomId: string, from: number | undefined) {
    this.roomId = roomId;
    this.#from = from;
    this.#client = client;
    this.#view = new Computed(() => this.#compute());
    this.get = this.#view.get;
    this.subscribe = this.#view.subscribe;
    this.#pending = pendingIn(roomId, client.outbox.get());
    this.#changeTracker = new MessageChangeTracker(client.changes, roomId, {
      first: () => this.#window.first?.seq,
      replace: (states) => this.#window.replace(states) && this.#changed(),
      reload: () => {
        this.#isStale = true;
        void this.#fill();
      },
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
          this.#knownSeq = room.lastSeq;
          this.#isStale = true;
          void this.#fill();
        }
      }),
      client.on("welcome", ({ rooms }) => {
        const lastSeq = rooms.find((room) => room.roomId === roomId)?.lastSeq ?? 0;
        this.#knownSeq = Math.max(this.#knownSeq, lastSeq);
        void this.#fill();
      }),
      client.outbox.subscribe(() => this.#outboxChanged()),
    ];
    void this.#fill();
  }

  /** Loads the previous page. Does nothing unless `hasBefore`, or while it is loading one. */
  async loadBefore(): Promise<void> {
    const { first, hasBefore } = this.#window;
    if (!first || !hasBefore || this.#isLoadingBefore || this.#isClosed) {
      return;
    }
    this.#isLoadingBefore = true;
    this.#view.changed();
    const page = await this.#tryFetchPage({ beforeSeq: first.seq, limit: PAGE_SIZE });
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
    const { last, hasAfter } = this.#window;
    if (!last || !hasAfter || this.#isLoadingAfter || this.#isClosed) {
      return;
    }
    this.#isLoadingAfter = true;
    this.#view.changed();
    const page = await this.#tryFetchPage({ afterSeq: last.seq, limit: PAGE_SIZE });
    if (page && this.#window.last?.seq === last.seq) {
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
      await this.#fill();
    }
  }

  /**
   * Replaces the window with the messages around `seq`. Does nothing if that message does not
   * exist.
   */
  async loadAround(seq: number): Promise<void> {
    const page = await this.#tryFetchPage({ aroundSeq: seq, limit: PAGE_SIZE });
    if (!page) {
      const isNotFound = this.#error instanceof ProblemError && this.#error.code === "not_found";
      this.#error = isNotFound ? undefined : this.#error;
      this.#changed();
      return;
    }
    this.#window.move(page, seq);
    this.#changeTracker.reset(page.rev);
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

  close(): void {
    this.#isClosed = true;
    this.#abort.abort();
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

  #compute(): TimelineView {
    return {
      status: this.#status,
      messages: this.#overlay.of(this.#window.messages),
      pending: this.#withoutConfirmed(this.#pending),
      hasBefore: this.#window.hasBefore,
      loadingBefore: this.#isLoadingBefore,
      hasAfter: this.#window.hasAfter,
      loadingAfter: this.#isLoadingAfter,
      ...(this.#error && { error: this.#error }),
    };
  }

  #changed(): void {
    if (!this.#isClosed) {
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
    if (message.roomId !== this.roomId || message.seq <= lastSeq) {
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

  /** Returns a page of history, or undefined after storing the failure in `#error`. */
  async #tryFetchPage(range: HistoryRange): Promise<MessagePage | undefined> {
    try {
      const page = await this.#fetchPage(range);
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
      for (let idle = 0; !this.#isClosed && this.#isBehind; ) {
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
      this.#status = this.#isStale ? "failed" : "ready";
      this.#error = toError(error);
    } finally {
      this.#isFilling = false;
      this.#changed();
    }
  }

  async #load(): Promise<void> {
    if (this.#isStale) {
      await this.#loadFirstPage();
      this.#isStale = false;
    } else {
      const page = await this.#fetchPage({
        afterSeq: this.#window.lastSeq,
        limit: FIRST_PAGE_SIZE,
      });
      this.#window.append(page.messages);
      this.#changeTracker.joined(page.rev);
      this.#trim();
    }
  }

  /** Loads the page around the starting message, or else the newest page. */
  async #loadFirstPage(): Promise<void> {
    const from = this.#from;
    let page = await this.#fetchPage(firstPage(from));
    if (from === undefined) {
      this.#window.reset(page);
    } else if (page.messages.length > 0) {
      this.#window.move(page, from);
    } else {
      page = await this.#fetchPage(firstPage());
      this.#window.reset(page);
    }
    this.#changeTracker.reset(page.rev);
    this.#from = undefined;
  }

  #fetchPage(range: HistoryRange): Promise<MessagePage> {
    return this.#client.api.messages(this.roomId, range, { signal: this.#abort.signal });
  }
}

function pendingIn(roomId: string, entries: readonly OutboxEntry[]): readonly OutboxEntry[] {
  return entries.filter((entry) => entry.roomId === roomId);
}
