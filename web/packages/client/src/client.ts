import type { KodamaApi } from "./api/kodama-api.js";
import type { RoomCall } from "./calls/types.js";
import { ChangeOutbox } from "./changes/change-outbox.js";
import { type LocalChanges, localChanges } from "./changes/local-changes.js";
import type { ClientOptions } from "./client-options.js";
import { Reconnector } from "./connection/reconnector.js";
import type { ConnectionState } from "./connection/types.js";
import { ClosedError, KodamaError, UnauthenticatedError } from "./errors.js";
import type { KodamaEvents } from "./events.js";
import { FrameRouter } from "./frame-router.js";
import type { LiveEvents } from "./live-events/live-events.js";
import { checkContent, checkMessageData, checkSignal } from "./outbox/content-limits.js";
import { Outbox } from "./outbox/outbox.js";
import type { OutboxEntry, SendOptions } from "./outbox/types.js";
import { Emitter } from "./runtime/emitter.js";
import { DEFAULT_TIMING, sleep, type Timing } from "./runtime/timing.js";
import type { Readable } from "./runtime/types.js";
import { Tab } from "./storage/tab.js";
import { MemoryCursors } from "./sync/memory-cursors.js";
import type { RoomVersions } from "./sync/room-versions.js";
import type { CursorStore } from "./sync/types.js";
import type { ThreadSource } from "./timeline/thread.js";
import { Timeline } from "./timeline/timeline.js";

/**
 * The WebSocket connection of one user on one device. Until `close` is called, the client
 * reconnects with full-jitter backoff, renews its token, resumes each room after the last delivered
 * message, and resends each message until the server acknowledges it. Messages keep their order
 * within a room.
 */
export class KodamaClient {
  readonly api: KodamaApi;
  /** The id of the connected user. */
  readonly userId: string;
  readonly #events = new Emitter<KodamaEvents>();
  readonly #tab: Tab;
  readonly #reconnector: Reconnector;
  readonly #outbox: Outbox;
  readonly #changes: ChangeOutbox;
  readonly #localChanges: LocalChanges;
  readonly #router: FrameRouter;
  readonly #cursors: CursorStore;
  readonly #timing: Timing;
  #initialization: Promise<string | undefined> | undefined;
  #running: Promise<void> | undefined;
  #closing: Promise<void> | undefined;

  /**
   * @throws UnauthenticatedError if the session is not signed in
   * @throws KodamaError if `WebSocket` is unavailable, as in Node 20
   */
  constructor(options: ClientOptions) {
    const { session } = options;
    if (!session.user) {
      throw new UnauthenticatedError("not signed in");
    }
    const webSocket = options.webSocket ?? globalThis.WebSocket;
    if (!webSocket) {
      throw new KodamaError("no WebSocket: use Node 22 or set `webSocket`");
    }
    this.api = session.api;
    this.userId = session.user.userId;
    this.#timing = { ...DEFAULT_TIMING, ...options.timing };
    this.#cursors = options.cursors ?? new MemoryCursors();
    const common = {
      userId: this.userId,
      timing: this.#timing,
      random: options.random ?? Math.random,
      onError: (error: Error) => this.#events.emit("error", error),
    };
    this.#tab = new Tab({
      ...common,
      deviceId: options.deviceId,
      store: options.outbox,
      changes: options.changes,
      locks: options.locks,
    });
    this.#reconnector = new Reconnector({
      ...common,
      url: options.url ?? webSocketUrl(this.api.baseUrl),
      tokens: session,
      features: featuresOf(options),
      ownsDevice: options.deviceId === undefined,
      webSocket,
      fetch: options.polling === false ? undefined : this.api.fetch,
      wakeUps: options.wakeUps ?? globalThis,
      onWelcome: (link, welcome) => {
        if (welcome.userId === this.userId) {
          this.#router.onWelcome(link, welcome);
        } else {
          // A different user has signed in from another tab.
          this.#reconnector.stop("unauthenticated");
        }
      },
      epoch: () => this.#router.restores.epoch,
      onFrame: (frame) => this.#router.onFrame(frame),
      onClose: (end) => this.#router.onDisconnect(end.code),
    });
    this.#outbox = new Outbox({
      ...common,
      maxEntries: options.maxOutbox ?? 1_000,
      onChange: (entry) => this.#events.emit("outbox", entry),
    });
    this.#changes = new ChangeOutbox({
      ...common,
      api: this.api,
      maxEntries: options.maxOutbox ?? 1_000,
      onMessage: (message) => this.#router.onMessageUpdate(message),
      onNoteConflict: (note) => this.#events.emit("noteConflict", note),
      onRejected: (change) => this.#events.emit("refused", change),
    });
    this.#localChanges = localChanges(
      this.#changes,
      () => this.#router.limits,
      (mark) => this.#router.onUnread(mark),
    );
    this.#router = new FrameRouter(options, common, {
      events: this.#events,
      outbox: this.#outbox,
      changes: this.#changes,
      cursors: this.#cursors,
    });
  }

  /** The connection state. */
  get connection(): Readable<ConnectionState> {
    return this.#reconnector.state;
  }

  /** The messages sent by this client that are not confirmed yet, in send order. */
  get outbox(): Readable<readonly OutboxEntry[]> {
    return this.#outbox.entries;
  }

  /** The calls in progress, by room id. Requires the feature `calls`. Empty while disconnected. */
  get calls(): Readable<ReadonlyMap<string, RoomCall>> {
    return this.#router.calls;
  }

  /** Optimistic edits, deletions, reactions, pins and other actions on messages. */
  get changes(): LocalChanges {
    return this.#localChanges;
  }

  /**
   * Adds an event listener and returns a function that removes it. An exception from a listener is
   * emitted as an `error` event.
   */
  on<K extends keyof KodamaEvents>(
    event: K,
    listener: (value: KodamaEvents[K]) => void,
  ): () => void {
    return this.#events.on(event, listener);
  }

  /** Connects and stays connected. Also restarts a client in the state `stopped`. Idempotent. */
  start(): void {
    if (!this.#running && !this.#closing) {
      this.#running = this.#reconnector
        .run(() => this.#initialize())
        .finally(() => {
          this.#running = undefined;
        });
    }
  }

  /**
   * Closes the client permanently. Unsent messages stay in the store for the next client of this or
   * another tab. Idempotent.
   */
  close(): void {
    this.#closing ??= this.#shutDown();
  }

  /** Counts the messages and changes of all tabs that the server has not accepted. `forget` deletes them. */
  async countUnsent(): Promise<number> {
    await this.#initialization;
    const stored = await Promise.race([
      this.#tab.otherTabsEntries().catch(() => []), // Without a store, only this tab's entries are known.
      sleep(this.#timing.storeWaitMs),
    ]);
    const ids = new Set(stored ?? []);
    for (const { clientId, state } of [...this.outbox.get(), ...this.changes.pending.get()]) {
      if (state !== "acked" && state !== "stored") {
        ids.add(clientId);
      }
    }
    return ids.size;
  }

  /** Closes the client and deletes the user's data from this device. Call it when signing out. */
  async forget(): Promise<void> {
    this.close();
    await this.#closing;
    for (const roomId of this.#router.streams.rooms()) {
      this.#cursors.remove(roomId);
    }
    this.#cursors.putEpoch?.(undefined);
    const { store, changes } = await this.#tab.stores();
    await Promise.all([store.clear(), changes.clear()]);
  }

  /**
   * Resolves when all messages sent so far are persisted locally, or after a few seconds if the
   * store does not respond.
   */
  async kept(): Promise<void> {
    await this.#initialization;
    await Promise.race([this.#outbox.settled, sleep(this.#timing.storeWaitMs)]);
  }

  /** Skips the remaining backoff delay. If connected, pings the server to detect a dead socket. */
  reconnectNow(): void {
    this.#reconnector.reconnectNow();
  }

  /**
   * Adds a message to the outbox. The client resends it until the server accepts or rejects it.
   * Track it with `outbox`, the `outbox` event or `acked`.
   *
   * @throws RefusedError if the content is empty, too long or not valid text
   * @throws OutboxFullError if `maxOutbox` messages are pending
   * @throws ClosedError after `close`
   */
  send(roomId: string, content: string, options: SendOptions = {}): OutboxEntry {
    if (this.#closing) {
      throw new ClosedError("client closed");
    }
    if (content !== "" || !(options.files?.length || options.forward)) {
      checkContent(content, options.messageType ?? "text", this.#router.limits, !!options.note);
    }
    if (options.data) {
      checkMessageData(options.data);
    }
    const entry = this.#outbox.add(roomId, content, options);
    this.#router.signals.typing(roomId, false);
    void this.#initialize();
    return entry;
  }

  /**
   * Resolves when the server has durably accepted the message. Rejects with `RefusedError` if the
   * server rejects it, with `ClosedError` if it is discarded or the client closes first, and with
   * `KodamaError` if the id is not in the outbox.
   */
  acked(clientId: string): Promise<void> {
    return this.#outbox.acked(clientId);
  }

  /** Resends a rejected message, after the other queued messages of its room. */
  retry(clientId: string): void {
    this.#outbox.retry(clientId);
  }

  /**
   * Discards a queued or rejected message. Returns false if it is in flight or acknowledged. A
   * message whose ack was lost may have been accepted anyway.
   */
  discard(clientId: string): boolean {
    return this.#outbox.discard(clientId);
  }

  /** Moves the user's read marker forward. Updates are coalesced and resent after a reconnect. */
  read(roomId: string, seq: number): void {
    this.#changes.cancelUnread(roomId);
    this.#router.signals.read(roomId, seq);
  }

  /**
   * Reports typing. Call it on each keystroke: it is throttled, and expires when the calls stop.
   */
  typing(roomId: string, isTyping = true): void {
    this.#router.signals.typing(roomId, isTyping);
  }

  /**
   * Subscribes to the presence of at most 1,000 users, replacing the previous list. Does nothing if
   * the list is unchanged. The subscription survives reconnects.
   */
  watchPresence(userIds: readonly string[]): void {
    this.#router.signals.watch(userIds);
  }

  /**
   * With the option `profiles`, subscribes to the profile changes of at most 4,000 users, replacing
   * the previous list. It takes up to five seconds, and the server then sends the changes since the
   * client connected. Events can continue for removed users. The subscription survives reconnects.
   */
  watchProfiles(userIds: readonly string[]): void {
    this.#router.signals.profiles.watch(userIds);
  }

  /**
   * Sets the rooms that the application shows, at most 10, replacing the previous list. With the
   * feature `focus`, other users' `read` and `typing` events arrive only for these rooms. Missed
   * read markers are not replayed, so use the `head` event or fetch the members after this call.
   * The list survives reconnects. Without the feature, this has no effect.
   */
  focus(roomIds: readonly string[]): void {
    this.#router.signals.focus(roomIds);
  }

  /**
   * Sends a JSON value to the session `to` in a call that this connection has joined. Signals are
   * not queued or resent: returns false if the client is disconnected or its send buffer is full.
   *
   * @throws RefusedError if `data` exceeds 64 KiB
   */
  signal(callId: string, to: string, data: unknown): boolean {
    checkSignal(data);
    return this.#router.link?.send({ type: "signal", callId, to, data }) ?? false;
  }

  /**
   * Opens the timeline of a room. Close it when it is no longer shown. It starts at the newest
   * messages or, with `from`, at that message, such as the first unread one. To reopen rooms
   * without a request, use a `TimelineCache`.
   */
  timeline(roomId: string, from?: number): Timeline {
    return new Timeline(this.source(), roomId, from);
  }

  /** @internal Returns the dependencies of a timeline or a thread. */
  source(): ThreadSource & { readonly versions: RoomVersions } {
    return {
      api: this.api,
      userId: this.userId,
      outbox: this.outbox,
      on: this.on.bind(this),
      changes: this.#router.feed,
      versions: this.#router.versions,
      pendingChanges: this.#changes.pending,
    };
  }

  /**
   * @internal Returns the live events. `liveEvents` supplies the factory, to allow tree shaking.
   */
  live(create: (timing: Timing, onError: (error: Error) => void) => LiveEvents): LiveEvents {
    return this.#router.live(() =>
      create(this.#timing, (error) => this.#events.emit("error", error)),
    );
  }

  // -------------------------------------------------------------------------------------------
  // Lifecycle

  /** Claims the device id and loads its stored state. Runs once, or again if the id was in use. */
  #initialize(): Promise<string | undefined> {
    this.#initialization ??= (async () => {
      const device = await this.#tab.open();
      if (device === undefined) {
        this.#initialization = undefined;
        return undefined;
      }
      const { store, changes } = await this.#tab.stores();
      await Promise.all([
        this.#outbox.open(store, device),
        this.#changes.open(changes, device),
        this.#router.streams.open(),
        this.#router.restores.open(),
      ]);
      this.#tab.adoptOrphans(async (owner) => {
        await Promise.all([this.#outbox.adopt(owner), this.#changes.adopt(owner)]);
      });
      return device;
    })();
    return this.#initialization;
  }

  async #shutDown(): Promise<void> {
    this.#reconnector.stop("closed");
    // Persist unsent messages even if initialization is still running. Another tab can then adopt
    // them.
    await this.#initialization;
    const written = Promise.all([this.#outbox.close(), this.#changes.close()]);
    await Promise.race([written, sleep(this.#timing.storeWaitMs)]);
    this.#tab.close();
  }
}

function webSocketUrl(baseUrl: string): string {
  return `${baseUrl.replace(/^http/, "ws").replace(/\/+$/, "")}/ws`;
}

/** Returns the features that the options request. */
function featuresOf(options: ClientOptions): readonly string[] | undefined {
  const implied = [
    ...(options.head ? ["focus", "head"] : []),
    ...(["profiles", "mentions"] as const).filter((feature) => options[feature]),
  ];
  return implied.length > 0
    ? [...new Set([...(options.features ?? []), ...implied])]
    : options.features;
}
