import type { HistoryRange } from "../api/messages/types.js";
import type { Message, MessagePage } from "../api/schemas.js";
import { KodamaError, ProblemError, toError } from "../errors.js";
import type { OutboxEntry } from "../outbox/types.js";
import { Computed } from "../runtime/readable.js";
import { sleep } from "../runtime/timing.js";
import type { Readable } from "../runtime/types.js";
import { MessageChangeTracker, mergeNewer } from "./message-change-tracker.js";
import { consecutive } from "./message-window.js";
import { PendingChangeOverlay } from "./pending-change-overlay.js";
import { pageFetcher, type TimelineSource } from "./timeline.js";
import type { ThreadView } from "./types.js";

const PAGE_SIZE = 100;

/** The base delay and the limit for refetching live replies that are not in the history yet. */
const RELOAD_DELAY_MS = 200;
const MAX_RELOADS = 5;

/** The client dependencies of a thread. */
export type ThreadSource = Omit<TimelineSource, "api"> & {
  readonly api: TimelineSource["api"] & {
    readonly changes: { message(roomId: string, seq: number): Promise<Message> };
  };
};

interface ThreadWindow {
  readonly root: Message | undefined;
  readonly page: MessagePage;
}

/**
 * A message and a window of its replies, without gaps. The window starts at the newest replies or around
 * a given one, and grows in both directions on request. New replies are appended unless `hasAfter`.
 * Edits, deletions and unsent replies are included. Loads never reject: see `error` in the view.
 */
export class Thread implements Readable<ThreadView> {
  readonly roomId: string;
  readonly rootSeq: number;
  readonly get: () => ThreadView;
  readonly subscribe: (listener: () => void) => () => void;
  readonly #client: ThreadSource;
  readonly #view: Computed<ThreadView>;
  readonly #abort = new AbortController();
  readonly #changeTracker: MessageChangeTracker;
  readonly #overlay: PendingChangeOverlay;
  readonly #cleanups: (() => void)[];
  #root: Message | undefined;
  /** Ascending by `seq`. */
  #replies: readonly Message[] = [];
  #status: ThreadView["status"] = "loading";
  #error: Error | undefined;
  #hasBefore = false;
  #hasAfter = false;
  #isLoadingBefore = false;
  #isLoadingAfter = false;
  #isLoading = false;
  /** Where the last requested window is; undefined for the newest replies. */
  #aroundSeq: number | undefined;
  /** Counts requested windows, so that responses for an earlier one are ignored. */
  #generation = 0;
  /** The highest `seq` of a reply that is known to exist. */
  #knownSeq = 0;
  /** The `seq` up to which the room has no unknown replies. Only known with a `TimelineCache`. */
  #roomSeq: number | undefined;
  /** Replies may have been missed. */
  #mayBeStale = false;
  /** Counts the times that replies may have been missed. A response covers only the earlier ones. */
  #misses = 0;

  /**
   * Starts loading at once. Call `close` when the thread is no longer shown.
   *
   * @param of a `KodamaClient`, or a `TimelineCache` to start from the messages that it retains
   * @param rootSeq the message that starts the thread
   * @param aroundSeq where the first window is, as in `loadAround`; by default at the newest replies
   */
  constructor(of: { source(): ThreadSource }, roomId: string, rootSeq: number, aroundSeq?: number) {
    const client = of.source();
    this.roomId = roomId;
    this.rootSeq = rootSeq;
    this.#client = client;
    this.#view = new Computed(() => this.#compute());
    this.get = this.#view.get;
    this.subscribe = this.#view.subscribe;
    this.#changeTracker = new MessageChangeTracker(client.changes, roomId, {
      first: () => rootSeq,
      all: () => (this.#root ? [this.#root, ...this.#replies] : this.#replies),
      replace: (states) => this.#replace(states),
      reload: () => this.#reload(),
      since: (range) => client.api.changes.since(roomId, range, { signal: this.#abort.signal }),
    });
    this.#overlay = new PendingChangeOverlay(client.pendingChanges, roomId, client.userId, () =>
      this.#view.changed(),
    );
    this.#cleanups = [
      () => this.#changeTracker.close(),
      () => this.#overlay.close(),
      client.outbox.subscribe(() => this.#view.changed()),
      client.on("message", (message) => this.#onMessage(message)),
      client.on("gap", (gap) => gap.roomId === roomId && this.#resume(undefined)),
      client.on("welcome", ({ rooms }) =>
        this.#resume(rooms.find((room) => room.roomId === roomId)?.lastSeq),
      ),
      client.on(
        "head",
        (head) => head.roomId === roomId && this.#changeTracker.observe(head.lastRev),
      ),
      client.on("restored", (room) => {
        if (room.roomId === roomId) {
          this.#reload();
        }
      }),
    ];
    void this.#loadWindow(aroundSeq);
  }

  /**
   * Loads the previous page of replies. Does nothing unless `hasBefore`, or while it is loading
   * one.
   */
  async loadBefore(): Promise<void> {
    const first = this.#replies[0];
    if (!first || !this.#hasBefore || this.#isLoadingBefore) {
      return;
    }
    this.#isLoadingBefore = true;
    this.#view.changed();
    try {
      const page = await this.#fetchPage({ beforeSeq: first.seq });
      if (this.#replies[0]?.seq === first.seq) {
        this.#replies = [...page.messages, ...this.#replies];
        this.#hasBefore = page.hasMore && page.messages.length > 0;
        this.#changeTracker.joined(page.rev);
      }
      this.#error = undefined;
    } catch (error) {
      this.#setError(error);
    }
    this.#isLoadingBefore = false;
    this.#view.changed();
  }

  /** Loads the next page of newer replies. Does nothing unless `hasAfter`, or while it is loading one. */
  async loadAfter(): Promise<void> {
    const afterSeq = this.#lastSeq;
    if (!this.#hasAfter || this.#isLoadingAfter) {
      return;
    }
    this.#isLoadingAfter = true;
    this.#view.changed();
    try {
      const page = await this.#fetchPage({ afterSeq });
      if (this.#lastSeq === afterSeq) {
        this.#append(page.messages);
        this.#hasAfter = page.hasMore && page.messages.length > 0;
        this.#changeTracker.joined(page.rev);
      }
      this.#error = undefined;
    } catch (error) {
      this.#setError(error);
    }
    this.#isLoadingAfter = false;
    this.#view.changed();
    await this.#catchUp();
  }

  /**
   * Replaces the window with the replies around `seq`, which need not be a reply itself, or with the
   * newest replies if the room has no such `seq`. Of several overlapping calls the last one wins.
   */
  loadAround(seq: number): Promise<void> {
    return this.#loadWindow(seq);
  }

  /** Replaces the window with the newest replies, unless it already ends with them. */
  async loadNewest(): Promise<void> {
    if (this.#hasAfter || (this.#isLoading && this.#aroundSeq !== undefined)) {
      await this.#loadWindow(undefined);
    }
  }

  /** Retries after the status `failed`. This also happens automatically after each reconnect. */
  retry(): void {
    if (this.#status === "failed") {
      this.#status = "loading";
      this.#view.changed();
      void this.#loadWindow(this.#aroundSeq);
    }
  }

  /** Loads the messages and changes up to a position of the room. Only a preview needs this. */
  advance(lastSeq: number, lastRev: number): void {
    this.#changeTracker.observe(lastRev);
    this.#resume(lastSeq);
  }

  close(): void {
    this.#abort.abort();
    for (const cleanup of this.#cleanups) {
      cleanup();
    }
  }

  get #lastSeq(): number {
    return this.#replies.at(-1)?.seq ?? this.rootSeq;
  }

  /** Whether the window should end with the newest reply but may not. */
  get #isBehind(): boolean {
    return !this.#hasAfter && (this.#mayBeStale || this.#knownSeq > this.#lastSeq);
  }

  #compute(): ThreadView {
    const loaded = this.#root ? [this.#root, ...this.#replies] : this.#replies;
    const shown = this.#overlay.of(loaded);
    const messages = this.#root ? shown.slice(1) : shown;
    return {
      status: this.#status,
      ...(this.#root && shown[0] && { root: shown[0] }),
      messages,
      pending: this.#pending(),
      hasBefore: this.#hasBefore,
      loadingBefore: this.#isLoadingBefore,
      hasAfter: this.#hasAfter,
      loadingAfter: this.#isLoadingAfter,
      ...(this.#error && { error: this.#error }),
    };
  }

  /** Returns the thread's outbox entries, except those that are already among the replies. */
  #pending(): readonly OutboxEntry[] {
    const { outbox, userId } = this.#client;
    const own = this.#replies.filter((message) => message.userId === userId);
    const confirmed = new Set(own.map((message) => message.clientId));
    return outbox
      .get()
      .filter(
        (entry) =>
          entry.roomId === this.roomId &&
          entry.threadSeq === this.rootSeq &&
          !confirmed.has(entry.clientId),
      );
  }

  #replace(states: readonly Message[]): void {
    const bySeq = new Map(states.map((state) => [state.seq, state]));
    const next = (message: Message) => {
      const state = bySeq.get(message.seq);
      return state ? mergeNewer(message, state) : message;
    };
    this.#root &&= next(this.#root);
    this.#replies = this.#replies.map(next);
    this.#view.changed();
  }

  /** Loads the replies that were missed, given the room's newest `seq` if that is known. */
  #resume(lastSeq: number | undefined): void {
    if (lastSeq === undefined || lastSeq !== this.#roomSeq) {
      this.#mayBeStale = true;
      this.#misses++;
      this.#roomSeq &&= lastSeq;
    }
    this.retry();
    void this.#catchUp();
  }

  #onMessage(message: Message): void {
    if (message.roomId === this.roomId && message.seq - 1 === this.#roomSeq) {
      this.#roomSeq = message.seq;
    }
    if (message.roomId !== this.roomId || message.threadSeq !== this.rootSeq) {
      return;
    }
    const isNext =
      this.#status === "ready" && !(this.#isLoading || this.#hasAfter || this.#isBehind);
    this.#knownSeq = Math.max(this.#knownSeq, message.seq);
    if (isNext) {
      this.#append([message]);
      this.#view.changed();
    } else {
      void this.#catchUp();
    }
  }

  #append(messages: readonly Message[]): void {
    const last = this.#lastSeq;
    this.#replies = [...this.#replies, ...messages.filter((message) => message.seq > last)];
  }

  /** Reloads the thread after the server was restored from a backup. */
  #reload(): void {
    this.#changeTracker.clear();
    this.#knownSeq = 0;
    void this.#loadWindow(this.#hasAfter ? this.#lastSeq : undefined);
  }

  /** Loads the root and a new window of replies. */
  async #loadWindow(aroundSeq: number | undefined): Promise<void> {
    const generation = ++this.#generation;
    this.#aroundSeq = aroundSeq;
    this.#isLoading = true;
    try {
      if (this.#client.restoring) {
        await this.#client.restoring;
      }
      const { root, page } = this.#findRetained() ?? (await this.#fetchWindow(aroundSeq));
      if (generation !== this.#generation) {
        return;
      }
      this.#root = root;
      this.#replies = page.messages;
      this.#hasBefore = page.hasBefore ?? page.hasMore;
      this.#hasAfter = page.hasAfter ?? false;
      this.#changeTracker.reset(page.rev);
      this.#status = "ready";
      this.#error = undefined;
    } catch (error) {
      if (generation !== this.#generation) {
        return;
      }
      this.#status = this.#status === "ready" ? "ready" : "failed";
      this.#setError(error);
    }
    this.#isLoading = false;
    this.#view.changed();
    await this.#catchUp();
  }

  /** Returns the whole thread if it fits in a page and the room's retained tail contains it. */
  #findRetained(): ThreadWindow | undefined {
    const tail = this.#client.retained?.(this.roomId)?.findCurrentTail();
    const copy = tail && !tail.skippedSeq ? consecutive(tail) : undefined;
    const root = copy?.messages.find(({ seq }) => seq === this.rootSeq);
    const messages = copy?.messages.filter(({ threadSeq }) => threadSeq === this.rootSeq) ?? [];
    // Given a reply instead of a root, the server returns the thread of that reply.
    if (!copy || !root || root.threadSeq !== undefined || messages.length > PAGE_SIZE) {
      return undefined;
    }
    this.#roomSeq = copy.messages.at(-1)?.seq;
    return { root, page: { messages, hasMore: false, rev: copy.rev } };
  }

  async #fetchWindow(aroundSeq: number | undefined): Promise<ThreadWindow> {
    const { roomId, rootSeq } = this;
    const retained = this.#client.retained?.(roomId);
    this.#roomSeq = retained?.version?.lastSeq;
    const around =
      aroundSeq === undefined
        ? undefined
        : await this.#fetchPage({ aroundSeq }).catch(ignoreNotFound);
    // Fetch the replies first, so that changes after their `rev` also cover the root.
    const page = around ?? (await this.#fetchPage({}));
    const copy = retained?.find(rootSeq);
    const retainedRoot = copy?.messages.find(({ seq }) => seq === rootSeq);
    if (copy && retainedRoot && copy.rev >= (page.rev ?? 0)) {
      return { root: retainedRoot, page };
    }
    // The root may have expired before its replies.
    const root = await this.#client.api.changes.message(roomId, rootSeq).catch(ignoreNotFound);
    return { root, page };
  }

  /** Loads the replies after the last loaded one until the window is up to date. */
  async #catchUp(): Promise<void> {
    if (this.#isLoading || this.#status !== "ready" || !this.#isBehind) {
      return;
    }
    const generation = this.#generation;
    const isCurrent = () => generation === this.#generation && !this.#abort.signal.aborted;
    this.#isLoading = true;
    try {
      for (let tries = 0; isCurrent() && this.#isBehind;) {
        const afterSeq = this.#lastSeq;
        const misses = this.#misses;
        const page = await this.#fetchPage({ afterSeq });
        if (!isCurrent()) {
          return;
        }
        this.#append(page.messages);
        this.#changeTracker.joined(page.rev);
        const hasMissed = misses !== this.#misses;
        this.#mayBeStale = page.hasMore || hasMissed;
        tries = hasMissed || this.#lastSeq > afterSeq ? 0 : tries + 1;
        if (tries > MAX_RELOADS) {
          throw new KodamaError(`cannot load message ${this.#knownSeq}`);
        }
        if (this.#isBehind && tries > 0) {
          await sleep(RELOAD_DELAY_MS * tries);
        }
      }
      this.#error = undefined;
    } catch (error) {
      this.#setError(error); // The next connection tries again.
    }
    if (isCurrent()) {
      this.#isLoading = false;
      this.#view.changed();
    }
  }

  #setError(error: unknown): void {
    this.#error = toError(error);
  }

  #fetchPage(range: HistoryRange): Promise<MessagePage> {
    const { roomId, rootSeq: threadSeq } = this;
    const options = { signal: this.#abort.signal, isFirst: false };
    return pageFetcher(this.#client)(roomId, { threadSeq, limit: PAGE_SIZE, ...range }, options);
  }
}

function ignoreNotFound(error: unknown): undefined {
  if (!(error instanceof ProblemError && error.status === 404)) {
    throw error;
  }
}
