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

/** What a timeline needs of the client whose room it shows. */
export interface TimelineSource {
  readonly api: Pick<KodamaApi, "messages"> & {
    readonly changes: Pick<MessageChangesApi, "since">;
  };
  readonly userId: string;
  readonly changes: ChangeFeed;
  /** Changes that were made here. */
  readonly pendingChanges: Readable<readonly PendingChange[]>;
  readonly outbox: Readable<readonly OutboxEntry[]>;
  on<K extends keyof KodamaEvents>(
    event: K,
    listener: (value: KodamaEvents[K]) => void,
  ): () => void;
}

/** Between two loads that brought nothing; and how many of them before that is an error. */
const RELOAD_DELAY_MS = 200;
const MAX_IDLE_LOADS = 5;

/**
 * One room as a page shows it. It loads by itself the newest page, or the one around the message where
 * reading begins, takes live messages in without a gap, closes gaps from history, and drops each pending
 * message when its final form arrives. Each message is as it is now: edited, reacted to, deleted, also
 * where the server does not know that yet.
 *
 * However long the room and however far somebody reads, it keeps at most 2,000 messages, so that a
 * page costs the same in the depth of a room as at its end: a window that moves with the reader. Once
 * the newest messages are outside of it (`hasAfter`), live ones are not taken in until the window is
 * moved back, page by page with `loadAfter` or at once with `loadNewest`.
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
  /** Where it begins, until it has begun; undefined for the newest page. */
  #from: number | undefined;
  /** The highest `seq` that is known to exist. */
  #knownSeq = 0;
  #status: TimelineView["status"] = "loading";
  #error: Error | undefined;
  #isLoadingBefore = false;
  #isLoadingAfter = false;
  #isFilling = false;
  /** A newest page replaces everything, because what is between is not loaded. */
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

  /** Loads the page before the oldest message. Does nothing while one is loading or none is there. */
  async loadBefore(): Promise<void> {
    const { first, hasBefore } = this.#window;
    if (!first || !hasBefore || this.#isLoadingBefore || this.#isClosed) {
      return;
    }
    this.#isLoadingBefore = true;
    this.#view.changed();
    const page = await this.#tryFetchPage({ beforeSeq: first.seq, limit: PAGE_SIZE });
    // A newest page may have replaced everything meanwhile.
    if (page && this.#window.first?.seq === first.seq) {
      this.#window.prepend(page);
      this.#changeTracker.joined(page.rev);
    }
    this.#isLoadingBefore = false;
    this.#trim();
    this.#changed();
  }

  /** Loads the page after the newest message here, where `hasAfter`; else does nothing. */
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
      // What came live meanwhile.
      await this.#fill();
    }
  }

  /** Goes back to the newest page, where `hasAfter`; else does nothing. */
  async loadNewest(): Promise<void> {
    if (this.#window.hasAfter) {
      this.#isStale = true;
      await this.#fill();
    }
  }

  /** Moves to the messages around one, instead of those that are here; does nothing where it does not exist. */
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
   * Says which message is being read: when there are too many, those farthest from it are let go.
   * Without a word, it is where the last page came in.
   */
  reading(seq: number): void {
    this.#window.reading(seq);
  }

  /** After `failed`: tries again. (It also does so by itself after each reconnect.) */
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

  /** Whether there is something to load that somebody wants to see. */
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

  /** Without those that are among the messages already. */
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

  /** Not while a page is on its way to either end: it would come too late. */
  #trim(): void {
    if (!this.#isLoadingBefore && !this.#isLoadingAfter) {
      this.#window.trim();
    }
  }

  /** What follows is too much to be loaded: whoever reads the end gets the new one, others go on. */
  #onGap(): void {
    if (this.#window.isReadAtEnd) {
      this.#isStale = true;
      void this.#fill();
    } else {
      this.#window.detach();
      this.#changed();
    }
  }

  /** A page of history, or nothing, with the reason in `#error`. */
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

  /** Loads until everything up to the newest known message is there; one load at a time. */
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
          // Told of live, and not in history: the two are not one moment. It will be there.
          await sleep(RELOAD_DELAY_MS * idle);
        }
        if (idle > MAX_IDLE_LOADS) {
          throw new KodamaError(`history ends at ${before}, before ${this.#knownSeq}`);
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

  /** Where the first thing to be seen is, else with the newest page. */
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
