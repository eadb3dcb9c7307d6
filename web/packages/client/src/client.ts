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
  /** Whose connection it is, and the API that goes with it; somebody must be signed in. */
  readonly session: TokenSource & { readonly api: KodamaApi; readonly user: User | undefined };
  /** Default: `/ws` at the session's server. */
  readonly url?: string | undefined;
  /** 1 to 64 of `A-Z a-z 0-9 . _ : -`; default: one per tab, kept over reloads. */
  readonly deviceId?: string | undefined;
  /** Default: IndexedDB where there is one, else memory. */
  readonly outbox?: OutboxStore | undefined;
  /** Where changes of messages wait; default as for `outbox`. */
  readonly changes?: OutboxStore<StoredChange> | undefined;
  /** Default: memory. */
  readonly cursors?: CursorStore | undefined;
  /** As for `Session`; give both the same. */
  readonly locks?: Locks | undefined;
  /** Optional parts of the protocol to request; default: none. `welcome` lists the accepted ones. */
  readonly features?: readonly Feature[] | undefined;
  /** Default `live`. */
  readonly startAt?: StartAt | undefined;
  /** Most messages of one room that are caught up with after an absence; default: all. */
  readonly maxCatchUp?: number | undefined;
  /** Most messages that may wait here, and most changes of messages; default 1,000. */
  readonly maxOutbox?: number | undefined;
  readonly webSocket?: typeof WebSocket | undefined;
  /** 0 inclusive to 1 exclusive; default `Math.random`. */
  readonly random?: (() => number) | undefined;
  /** What `online`, `offline` and `visibilitychange` are heard from; default: the window. */
  readonly wakeUps?: EventTarget | undefined;
  /**
   * Whether somebody looks at this client; the server notifies the user elsewhere of what comes while
   * nobody does. Default: whether the page is visible.
   */
  readonly isShown?: (() => boolean) | undefined;
  /** For tests: the defaults are right elsewhere. */
  readonly timing?: Partial<Timing> | undefined;
}

/**
 * The live connection of one user on one device. It is kept up until `close`: it reconnects with
 * full jitter, renews its token, resumes each room where its listeners had come to, and sends each
 * message until the server has it, in the order sent per room.
 */
export class KodamaClient {
  readonly api: KodamaApi;
  /** The user whose connection it is. */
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
   * @throws UnauthenticatedError when nobody is signed in
   * @throws KodamaError where there is no `WebSocket`, as in Node 20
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
      changeStore: options.changes,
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
        this.#signals.roomRemoved(room.roomId);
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

  /** Where the connection stands. */
  get connection(): Readable<ConnectionState> {
    return this.#reconnector.state;
  }

  /** Every message that was sent from here and is not confirmed, in the order sent. */
  get outbox(): Readable<readonly OutboxEntry[]> {
    return this.#outbox.entries;
  }

  /** What is done to messages after they were sent. */
  get changes(): LocalChanges {
    return this.#changes;
  }

  /** Listens; returns what ends that. What a listener throws becomes an `error` event. */
  on<K extends keyof KodamaEvents>(
    event: K,
    listener: (value: KodamaEvents[K]) => void,
  ): () => void {
    return this.#events.on(event, listener);
  }

  /** Connects, and stays connected. Takes the connection back after `stopped`. Idempotent. */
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
   * Ends the connection; what is in the outbox stays kept, for this tab's next client or another
   * tab's. Cannot be started again. Idempotent.
   */
  close(): void {
    this.#closing ??= this.#shutDown();
  }

  /** Closes, and removes what this device keeps of the user. For signing out. */
  async forget(): Promise<void> {
    this.close();
    await this.#closing;
    for (const roomId of this.#streams.rooms()) {
      this.#cursors.remove(roomId);
    }
    const { store, changes } = await this.#tab.stores();
    await Promise.all([store.clear(), changes.clear()]);
  }

  /** Resolves when this device keeps what was sent so far, or after a few seconds where it cannot. */
  async kept(): Promise<void> {
    await this.#initialization;
    await Promise.race([this.#outbox.settled, sleep(this.#timing.storeWaitMs)]);
  }

  /** Tries to connect now instead of at the end of the wait. */
  reconnectNow(): void {
    this.#reconnector.reconnectNow();
  }

  /**
   * Puts a message into the outbox; from then on it is sent until the server has it or refuses it.
   * Watch what becomes of it with `outbox`, the `outbox` event, or `acked`.
   *
   * @throws RefusedError when no server would take it: empty, too long, not text
   * @throws OutboxFullError when `maxOutbox` messages wait
   * @throws ClosedError after `close`
   */
  send(roomId: string, content: string, options: SendOptions = {}): OutboxEntry {
    if (this.#closing) {
      throw new ClosedError("client closed");
    }
    if (content !== "" || !options.files?.length) {
      checkContent(content, options.messageType ?? "text", this.#limits);
    }
    const entry = this.#outbox.add(roomId, content, options);
    this.#signals.typing(roomId, false);
    void this.#initialize();
    return entry;
  }

  /**
   * Resolves once the server has the message for good. Rejects with `RefusedError`, with
   * `ClosedError` when it was discarded or the client closed first, and for an id that is not in the
   * outbox.
   */
  acked(clientId: string): Promise<void> {
    return this.#outbox.acked(clientId);
  }

  /** Sends a refused message once more, after what waits in its room. */
  retry(clientId: string): void {
    this.#outbox.retry(clientId);
  }

  /**
   * Gives a queued or refused message up; false when it is on its way or acked. (One whose answer
   * was lost may have been taken all the same.)
   */
  discard(clientId: string): boolean {
    return this.#outbox.discard(clientId);
  }

  /** Moves the user's read marker of a room forward; merged, and repeated after a reconnect. */
  read(roomId: string, seq: number): void {
    this.#changes.cancelUnread(roomId);
    this.#signals.read(roomId, seq);
  }

  /** Call it at each keystroke: it is throttled, and ends by itself when the calls do. */
  typing(roomId: string, isTyping = true): void {
    this.#signals.typing(roomId, isTyping);
  }

  /**
   * Whose presence events are wanted, at most 1,000; replaces the list before, and does nothing when
   * it is the same. Kept over reconnects.
   */
  watchPresence(userIds: readonly string[]): void {
    this.#signals.watch(userIds);
  }

  /**
   * A view of one room; close it when it is not shown any more. It begins at the room's end, or, with
   * `from`, where that message is (the first unread one, say) if that is farther up.
   */
  timeline(roomId: string, from?: number): Timeline {
    return new Timeline(this.source(), roomId, from);
  }

  /** @internal What a timeline or a thread needs of it. */
  source(): ThreadSource {
    const { api, userId, outbox } = this;
    const on = this.on.bind(this);
    const pendingChanges = this.#changes.pending;
    return { api, userId, outbox, on, changes: this.#feed, pendingChanges };
  }

  /** @internal Its live events, which only `liveEvents` can make, so that others do not load them. */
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
  // Beginning and end

  /** The device, then what it has kept; once, but again when the device was in use. */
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
    // What was sent is kept, even if there was no time to begin; then it may be another tab's.
    await this.#initialization;
    const written = Promise.all([this.#outbox.close(), this.#changes.close()]);
    await Promise.race([written, sleep(this.#timing.storeWaitMs)]);
    this.#tab.close();
  }

  // -------------------------------------------------------------------------------------------
  // What the server says

  #onWelcome(link: FrameSender, welcome: Welcome): void {
    if (welcome.userId !== this.userId) {
      // Somebody else has signed in meanwhile, in another tab.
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
    this.#signals.connected(link, rooms);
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

  /** Rooms that were known and that a welcome with room for them did not list. */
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
      // Their next message tells of what was missed.
      this.#events.emit("error", new KodamaError("cannot list rooms", { cause }));
    }
  }

  /** The user left these, or was removed, while nothing was heard. */
  #removeRooms(roomIds: Iterable<string>): void {
    const known = new Set(this.#streams.rooms());
    for (const roomId of roomIds) {
      // Several frames may be refused for the same reason.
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

  /** What a message is now, as an answer says. */
  #onMessageUpdate(message: Message): void {
    this.#feed.updated(message);
    this.#events.emit("changed", message);
  }

  #onMessage(message: Message): void {
    this.#signals.onMessage(message);
    this.#events.emit("message", message);
    // Last, so that who shows both never has a moment with neither.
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
      this.#signals.roomRemoved(roomId);
      this.#outbox.forgetAcked(roomId);
    } else if (change.change === "added" && lastSeq !== undefined) {
      this.#streams.positions([{ roomId, lastSeq }]);
    }
    this.#events.emit("room", change);
  }

  /** A room's history cannot be had: it may be this user's no more. */
  async #checkRoom(roomId: string): Promise<void> {
    try {
      await this.api.room(roomId);
    } catch (error) {
      // By the server's own word: a proxy that has lost its server answers 404 too.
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
