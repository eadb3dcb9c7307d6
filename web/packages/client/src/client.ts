import type { KodamaApi } from "./api/kodama-api.js";
import type { Message } from "./api/messages/types.js";
import type { User } from "./api/users/types.js";
import type { TokenSource } from "./auth/types.js";
import { ChangeFeed } from "./changes/change-feed.js";
import { ChangeOutbox, type LocalChanges } from "./changes/change-outbox.js";
import type { StoredChange } from "./changes/types.js";
import * as CloseCode from "./connection/close-codes.js";
import type { FrameSender } from "./connection/connection.js";
import { DeliveryReporter } from "./connection/delivery-reporter.js";
import type { ErrorFrame, ServerFrame } from "./connection/frames.js";
import { Reconnector } from "./connection/reconnector.js";
import { Signals } from "./connection/signals.js";
import type {
  ConnectionState,
  Feature,
  MarkedUnread,
  RoomChange,
  Welcome,
} from "./connection/types.js";
import {
  ClosedError,
  KodamaError,
  ProblemError,
  RefusedError,
  UnauthenticatedError,
} from "./errors.js";
import type { KodamaEvents } from "./events.js";
import type { LiveEvents } from "./live-events/live-events.js";
import { checkContent, DEFAULT_LIMITS } from "./outbox/content-limits.js";
import { Outbox } from "./outbox/outbox.js";
import type { OutboxEntry, OutboxStore, SendOptions } from "./outbox/types.js";
import { Emitter } from "./runtime/emitter.js";
import { DEFAULT_TIMING, sleep, type Timing } from "./runtime/timing.js";
import type { Readable } from "./runtime/types.js";
import { Tab } from "./storage/tab.js";
import type { Locks } from "./storage/types.js";
import { MemoryCursors } from "./sync/memory-cursors.js";
import { RoomStreams } from "./sync/room-streams.js";
import type { CursorStore, StartAt } from "./sync/types.js";
import type { ThreadSource } from "./timeline/thread.js";
import { Timeline } from "./timeline/timeline.js";

export interface ClientOptions {
  /** The session that supplies the user, the tokens and the HTTP API. It must be signed in. */
  readonly session: TokenSource & { readonly api: KodamaApi; readonly user: User | undefined };
  /** The WebSocket URL. Default: `/ws` on the session's server. */
  readonly url?: string | undefined;
  /** 1 to 64 of `A-Z a-z 0-9 . _ : -`. Default: one id per tab that survives reloads. */
  readonly deviceId?: string | undefined;
  /** The store for unsent messages. Default: IndexedDB if available, otherwise memory. */
  readonly outbox?: OutboxStore | undefined;
  /** The store for unsent message changes. The default is the same as for `outbox`. */
  readonly changes?: OutboxStore<StoredChange> | undefined;
  /** The store for each room's delivery position. Default: memory. */
  readonly cursors?: CursorStore | undefined;
  /** See `SessionOptions.locks`. Pass the same instance to both. */
  readonly locks?: Locks | undefined;
  /** Optional parts of the protocol to request; default: none. `welcome` lists the accepted ones. */
  readonly features?: readonly Feature[] | undefined;
  /** Default `live`. */
  readonly startAt?: StartAt | undefined;
  /** The maximum number of messages per room to deliver after a reconnect. Default: unlimited. */
  readonly maxCatchUp?: number | undefined;
  /** The maximum number of unsent messages, and separately of unsent changes. Default: 1,000. */
  readonly maxOutbox?: number | undefined;
  readonly webSocket?: typeof WebSocket | undefined;
  /** Returns a number from 0 inclusive to 1 exclusive. Default: `Math.random`. */
  readonly random?: (() => number) | undefined;
  /** The source of `online`, `offline` and `visibilitychange` events. Default: the window. */
  readonly wakeUps?: EventTarget | undefined;
  /**
   * Returns whether the user can see this client. The server sends push notifications for messages
   * that arrive while no client is visible. Default: whether the page is visible.
   */
  readonly isShown?: (() => boolean) | undefined;
  /** Overrides timeouts and intervals. Intended for tests. */
  readonly timing?: Partial<Timing> | undefined;
}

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
  readonly #streams: RoomStreams;
  readonly #feed = new ChangeFeed();
  readonly #changes: ChangeOutbox;
  readonly #signals: Signals;
  readonly #deliveryReporter: DeliveryReporter;
  readonly #cursors: CursorStore;
  readonly #timing: Timing;
  #live: LiveEvents | undefined;
  #limits = DEFAULT_LIMITS;
  #link: FrameSender | undefined;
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
      features: options.features,
      webSocket,
      wakeUps: options.wakeUps ?? globalThis,
      onWelcome: (link, welcome) => this.#onWelcome(link, welcome),
      onFrame: (frame) => this.#onFrame(frame),
      onClose: (end) => this.#onDisconnect(end.code),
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
      limits: () => this.#limits,
      onMessage: (message) => this.#onMessageUpdate(message),
      onUnread: (mark) => this.#onUnread(mark),
      onRejected: (change) => this.#events.emit("refused", change),
    });
    this.#streams = new RoomStreams({
      ...common,
      startAt: options.startAt ?? "live",
      maxCatchUp: options.maxCatchUp ?? Number.POSITIVE_INFINITY,
      cursors: this.#cursors,
      onMessage: (message) => this.#onMessage(message),
      onGap: (gap) => {
        this.#outbox.forgetAcked(gap.roomId);
        this.#events.emit("gap", gap);
      },
      onRestored: (room) => {
        this.#outbox.forgetAcked(room.roomId);
        this.#signals.remove(room.roomId);
        this.#events.emit("restored", room);
      },
      onStuck: (roomId) => void this.#checkRoom(roomId),
    });
    this.#signals = new Signals({
      ...common,
      onTyping: (typing) => this.#events.emit("typing", typing),
    });
    this.#deliveryReporter = new DeliveryReporter(options.isShown ?? isPageVisible);
  }

  /** The connection state. */
  get connection(): Readable<ConnectionState> {
    return this.#reconnector.state;
  }

  /** The messages sent by this client that are not confirmed yet, in send order. */
  get outbox(): Readable<readonly OutboxEntry[]> {
    return this.#outbox.entries;
  }

  /** Optimistic edits, deletions, reactions, pins and other actions on messages. */
  get changes(): LocalChanges {
    return this.#changes;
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

  /** Closes the client and deletes the user's data from this device. Call it when signing out. */
  async forget(): Promise<void> {
    this.close();
    await this.#closing;
    for (const roomId of this.#streams.rooms()) {
      this.#cursors.remove(roomId);
    }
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

  /** Skips the remaining backoff delay and reconnects. */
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
      checkContent(content, options.messageType ?? "text", this.#limits);
    }
    const entry = this.#outbox.add(roomId, content, options);
    this.#signals.typing(roomId, false);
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
    this.#signals.read(roomId, seq);
  }

  /**
   * Reports typing. Call it on each keystroke: it is throttled, and expires when the calls stop.
   */
  typing(roomId: string, isTyping = true): void {
    this.#signals.typing(roomId, isTyping);
  }

  /**
   * Subscribes to the presence of at most 1,000 users, replacing the previous list. Does nothing if
   * the list is unchanged. The subscription survives reconnects.
   */
  watchPresence(userIds: readonly string[]): void {
    this.#signals.watch(userIds);
  }

  /**
   * Sets the rooms that the application shows, at most 10, replacing the previous list. With the
   * feature `focus`, other users' `read` and `typing` events arrive only for these rooms. Missed
   * read markers are not replayed, so fetch the members after this call. The list survives
   * reconnects. Without the feature, or if the server does not support it, this has no effect.
   */
  focus(roomIds: readonly string[]): void {
    this.#signals.focus(roomIds);
  }

  /**
   * Opens the timeline of a room. Close it when it is no longer shown. It starts at the newest
   * messages or, with `from`, at that message, such as the first unread one.
   */
  timeline(roomId: string, from?: number): Timeline {
    return new Timeline(this.source(), roomId, from);
  }

  /** @internal Returns the dependencies of a timeline or a thread. */
  source(): ThreadSource {
    const { api, userId, outbox } = this;
    const on = this.on.bind(this);
    const pendingChanges = this.#changes.pending;
    return { api, userId, outbox, on, changes: this.#feed, pendingChanges };
  }

  /**
   * @internal Returns the live events. `liveEvents` supplies the factory, to allow tree shaking.
   */
  live(create: (timing: Timing, onError: (error: Error) => void) => LiveEvents): LiveEvents {
    if (!this.#live) {
      this.#live = create(this.#timing, (error) => this.#events.emit("error", error));
      if (this.#link) {
        this.#live.connected(this.#link);
      }
    }
    return this.#live;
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
        this.#streams.open(),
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

  // -------------------------------------------------------------------------------------------
  // Incoming frames

  #onWelcome(link: FrameSender, welcome: Welcome): void {
    if (welcome.userId !== this.userId) {
      // A different user has signed in from another tab.
      this.#reconnector.stop("unauthenticated");
      return;
    }
    const isRenewal = this.#link === link;
    this.#link = link;
    this.#limits = welcome.maxContent === undefined ? DEFAULT_LIMITS : welcome;
    const { rooms, moreRooms } = welcome;
    const known = this.#streams.rooms();
    this.#streams.connected(link);
    if (isRenewal) {
      this.#streams.positions(rooms);
    } else {
      this.#streams.resumed(rooms);
      this.#live?.connected(link);
    }
    this.#feed.connected(rooms);
    this.#changes.connected();
    this.#signals.connected(link, welcome);
    this.#deliveryReporter.connected(link);
    this.#outbox.connected(link);
    this.#events.emit("welcome", welcome);
    const listed = new Set(rooms.map((room) => room.roomId));
    const unlisted = new Set(known.filter((roomId) => !listed.has(roomId)));
    if (moreRooms) {
      void this.#syncUnlistedRooms(link, unlisted);
    } else {
      this.#removeRooms(unlisted);
    }
  }

  #onDisconnect(code: number): void {
    this.#link = undefined;
    if (code === CloseCode.FRAME_TOO_LARGE) {
      this.#outbox.frameTooLarge();
    }
    this.#outbox.disconnected();
    this.#changes.disconnected();
    this.#streams.disconnected();
    this.#signals.disconnected();
    this.#deliveryReporter.disconnected();
    this.#live?.disconnected();
  }

  /** Looks up the known rooms that a truncated welcome did not list. */
  async #syncUnlistedRooms(link: FrameSender, unlisted: Set<string>): Promise<void> {
    try {
      let cursor: string | undefined;
      while (unlisted.size > 0) {
        const page = await this.api.rooms({ limit: 500, cursor });
        if (link !== this.#link) {
          return;
        }
        this.#streams.positions(page.rooms.filter((room) => unlisted.delete(room.roomId)));
        cursor = page.nextCursor;
        if (cursor === undefined) {
          break;
        }
      }
      this.#removeRooms(unlisted);
    } catch (cause) {
      // The next message in each of these rooms reveals the gap.
      this.#events.emit("error", new KodamaError("cannot list rooms", { cause }));
    }
  }

  /** Emits `removed` for rooms that the user left or was removed from without a `room` frame. */
  #removeRooms(roomIds: Iterable<string>): void {
    const known = new Set(this.#streams.rooms());
    for (const roomId of roomIds) {
      // Several rejected frames can report the same room.
      if (known.has(roomId)) {
        this.#onRoomChange({ roomId, change: "removed" });
      }
    }
  }

  #onFrame(frame: Exclude<ServerFrame, { type: "welcome" | "reconnect" }>): void {
    switch (frame.type) {
      case "message": {
        const { type: _, ...message } = frame;
        this.#streams.message(message);
        break;
      }
      case "sync":
        this.#feed.joined(frame.roomId, frame.rev ?? 0);
        this.#streams.page(frame.roomId, frame.messages, frame.hasMore);
        break;
      case "changes":
        this.#streams.changed(frame.roomId, frame.messages);
        this.#feed.changed(frame);
        for (const message of frame.messages) {
          this.#changes.confirm(message);
          this.#events.emit("changed", message);
        }
        break;
      case "ack":
        this.#outbox.ack(frame.clientId);
        break;
      case "error":
        this.#onErrorFrame(frame);
        break;
      case "read": {
        const { type: _, ...mark } = frame;
        this.#signals.onRead(mark);
        this.#events.emit("read", mark);
        break;
      }
      case "unread": {
        const { type: _, ...mark } = frame;
        this.#onUnread(mark);
        break;
      }
      case "state": {
        const { type: _, ...change } = frame;
        this.#events.emit("state", change);
        break;
      }
      case "sidebar":
        this.#events.emit("sidebar", { rev: frame.rev });
        break;
      case "typing":
        this.#signals.onTyping(frame);
        break;
      case "presence": {
        const { type: _, ...presence } = frame;
        this.#events.emit("presence", presence);
        break;
      }
      case "people":
        this.#events.emit("people", frame.users);
        break;
      case "event": {
        const { type: _, ...event } = frame;
        this.#live?.onEvent(event);
        break;
      }
      case "room": {
        const { type: _, ...change } = frame;
        this.#onRoomChange(change);
        break;
      }
      case "pong":
        break;
    }
  }

  #onUnread(mark: MarkedUnread): void {
    this.#signals.onUnread(mark);
    this.#events.emit("unread", mark);
  }

  /** Publishes the state of a message from an HTTP response. */
  #onMessageUpdate(message: Message): void {
    this.#feed.updated(message);
    this.#events.emit("changed", message);
  }

  #onMessage(message: Message): void {
    this.#signals.onMessage(message);
    this.#events.emit("message", message);
    // Confirm last, so that a view always finds the message in the timeline or in the outbox.
    if (message.userId === this.userId) {
      this.#outbox.confirm(message);
    } else {
      this.#deliveryReporter.received(message);
    }
  }

  #onErrorFrame(frame: ErrorFrame): void {
    const { clientId } = frame;
    if (clientId !== undefined) {
      this.#outbox.onError({ ...frame, clientId });
      return;
    }
    if (this.#live?.onError(frame)) {
      return;
    }
    this.#streams.onError(frame);
    this.#signals.onError(frame);
    const cause = new RefusedError(frame.code, frame.message);
    this.#events.emit("error", new KodamaError(`server error ${cause.message}`, { cause }));
  }

  #onRoomChange(change: RoomChange): void {
    const { roomId, lastSeq } = change;
    if (change.change === "removed" || change.change === "deleted") {
      this.#streams.remove(roomId);
      this.#signals.remove(roomId);
      this.#outbox.forgetAcked(roomId);
    } else if (change.change === "added" && lastSeq !== undefined) {
      this.#streams.positions([{ roomId, lastSeq }]);
    }
    this.#events.emit("room", change);
  }

  /** Checks whether the user still has access to a room whose history cannot be synced. */
  async #checkRoom(roomId: string): Promise<void> {
    try {
      await this.api.room(roomId);
    } catch (error) {
      // Check the error code, not the status: a proxy without an upstream can also return 404.
      if (
        error instanceof ProblemError &&
        (error.code === "not_found" || error.code === "not_allowed")
      ) {
        this.#removeRooms([roomId]);
      }
    }
  }
}

function isPageVisible(): boolean {
  return globalThis.document?.visibilityState !== "hidden";
}

function webSocketUrl(baseUrl: string): string {
  return `${baseUrl.replace(/^http/, "ws").replace(/\/+$/, "")}/ws`;
}
