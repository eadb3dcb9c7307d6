import type { FrameSender } from "../connection/connection.js";
import type { ClientFrame, ErrorFrame } from "../connection/frames.js";
import type { Refusal, RoomChange } from "../connection/types.js";
import { KodamaError, RefusedError, toError } from "../errors.js";
import { Timer, type Timing } from "../runtime/timing.js";
import type { Keep, LiveEvent } from "./types.js";

/** The maximum number of rooms that one connection can watch. */
const MAX_ROOMS = 100;

/**
 * The maximum number of retained values per room, and sent by this client. The oldest is evicted.
 */
const MAX_RETAINED_VALUES = 1_000;

/**
 * Limits resends after a reconnect, to leave part of the server's 50 events per second for new
 * ones.
 */
const RESEND = { batchSize: 20, intervalMs: 1_000 };

/**
 * In characters. The server's limit is lower, but a much larger frame would close the connection.
 */
const MAX_DATA_LENGTH = 64 * 1024;

/** A subscription to the live events of a room. */
export interface Watch {
  /** Ends the subscription without affecting other listeners of the room. Idempotent. */
  end(): void;
}

/** The rejection of a watch or of an event. `name` is the name of the rejected event. */
export interface EventRefusal extends Refusal {
  readonly name?: string | undefined;
  readonly retryAfterMs?: number | undefined;
}

interface Subscriber {
  readonly onEvent: (event: LiveEvent) => void;
  readonly onError: ((refusal: EventRefusal) => void) | undefined;
}

interface WatchedRoom {
  readonly listeners: Set<Subscriber>;
  /** The room's retained values, oldest first. */
  readonly retained: Map<string, LiveEvent>;
  /** The keys of `retained` that the server has not confirmed on this connection. */
  unconfirmed: Set<string>;
  isRejected: boolean;
}

/** The client that owns the connection. */
interface Host {
  on(event: "room", listener: (change: RoomChange) => void): () => void;
  live(create: (timing: Timing, onError: (error: Error) => void) => LiveEvents): LiveEvents;
}

type OwnEvent = Extract<ClientFrame, { type: "event" }>;

/**
 * Sends and receives ephemeral events, such as cursor positions, hearts and prices. Delivery is at
 * most once, and only to connected clients. Use messages for data that must not be lost.
 */
export class LiveEvents {
  readonly #timing: Timing;
  readonly #onError: (error: Error) => void;
  readonly #rooms = new Map<string, WatchedRoom>();
  readonly #listTimer = new Timer();
  /** The room list last sent to the server; undefined if it must be resent. */
  #sentList: string | undefined = "";
  #link: FrameSender | undefined;

  /** This client's `here` values. The server deletes them when the connection closes. */
  readonly #own = new Map<string, OwnEvent>();
  /** The keys of `#own` that still have to be sent. */
  readonly #unsent = new Set<string>();
  readonly #resendTimer = new Timer();

  /** @internal */
  constructor(client: Host, timing: Timing, onError: (error: Error) => void) {
    this.#timing = timing;
    this.#onError = onError;
    client.on("room", ({ roomId, change }) => {
      const room = this.#rooms.get(roomId);
      if (change === "added" && room) {
        this.#resubscribe(room);
      } else if (change !== "updated") {
        room?.retained.clear();
      }
    });
  }

  /**
   * Subscribes to the events of a room, across reconnects. The listener first receives the retained
   * values and then new events. After a reconnect it receives the values that changed, with
   * `data: null` for removed ones.
   *
   * @param onError called if the server rejects the watch or an event sent to the room; without it,
   *     the client emits an `error` event
   * @throws KodamaError if 100 other rooms are already watched
   */
  watch(
    roomId: string,
    listener: (event: LiveEvent) => void,
    onError?: (refusal: EventRefusal) => void,
  ): Watch {
    let room = this.#rooms.get(roomId);
    if (!room?.listeners.size && this.#watched().length >= MAX_ROOMS) {
      throw new KodamaError(`at most ${MAX_ROOMS} rooms can be watched`);
    }
    room ??= {
      listeners: new Set(),
      retained: new Map(),
      unconfirmed: new Set(),
      isRejected: false,
    };
    this.#rooms.set(roomId, room);
    const { listeners, retained } = room;
    const entry = { onEvent: listener, onError };
    listeners.add(entry);
    if (room.isRejected) {
      this.#resubscribe(room);
    }
    this.#listChanged();
    queueMicrotask(() => {
      for (const event of [...retained.values()]) {
        this.#emit(listeners, event, entry);
      }
    });
    return {
      end: () => {
        listeners.delete(entry);
        this.#listChanged();
      },
    };
  }

  /**
   * Publishes an event to all watchers of a room, including this client. There is no
   * acknowledgement.
   *
   * @param data any JSON value of at most 4 KiB; null removes a retained value
   * @returns false if there is no connection. The event is then dropped, unless `keep` is `here`:
   *     the latest such value is sent on every later connection.
   * @throws RefusedError if `data` is far above the size limit
   */
  send(
    roomId: string,
    name: string,
    data: unknown,
    { keep }: { readonly keep?: Keep | undefined } = {},
  ): boolean {
    if ((JSON.stringify(data)?.length ?? 0) > MAX_DATA_LENGTH) {
      throw new RefusedError("too_large", "event data too large");
    }
    const event: OwnEvent = { type: "event", roomId, name, data, ...(keep && { keep }) };
    if (keep !== "here") {
      return this.#link?.send(event) ?? false;
    }
    const key = ownKey(roomId, name);
    putNewest(this.#own, key, event);
    this.#unsent.add(key);
    return this.#sendOwn(key) || this.#resend();
  }

  // -------------------------------------------------------------------------------------------
  // Callbacks from the client

  /** @internal */
  connected(link: FrameSender): void {
    this.#link = link;
    this.#sentList = "";
    for (const room of this.#rooms.values()) {
      room.unconfirmed = new Set(room.retained.keys());
      room.isRejected = false;
    }
    this.#sendList();
    for (const [key, { data }] of this.#own) {
      if (data === null) {
        this.#own.delete(key);
      } else {
        this.#unsent.add(key);
      }
    }
    this.#resend();
  }

  /** @internal */
  disconnected(): void {
    this.#link = undefined;
    this.#listTimer.stop();
    this.#resendTimer.stop();
  }

  /** @internal */
  onEvent(event: LiveEvent): void {
    const room = this.#rooms.get(event.roomId);
    if (!room) {
      return;
    }
    const { missed: _, ...value } = event;
    const isCount = event.name === "watchers";
    let isKnown = false;
    if (event.keep || isCount) {
      const key = event.keep === "here" ? `${event.name} ${event.from}` : event.name;
      // The server resends all retained values after each room list.
      isKnown = isSameEvent(value, room.retained.get(key));
      room.unconfirmed.delete(key);
      if (event.data === null) {
        room.retained.delete(key);
      } else {
        putNewest(room.retained, key, value);
      }
    }
    if (!isKnown) {
      this.#emit(room.listeners, event);
    }
    if (isCount) {
      // The count follows all retained values, so any value that is still unconfirmed was removed.
      for (const key of room.unconfirmed) {
        const gone = room.retained.get(key);
        if (gone && room.retained.delete(key)) {
          this.#emit(room.listeners, { ...gone, data: null });
        }
      }
      room.unconfirmed.clear();
    }
  }

  /** @internal Handles an error frame. Returns whether it was about live events. */
  onError({ roomId = "", name, code, message, retryAfterMs }: ErrorFrame): boolean {
    const isTransient = code === "rate_limited" || code === "busy";
    const waitMs = retryAfterMs ?? RESEND.intervalMs;
    const room = this.#rooms.get(roomId);
    if (name === undefined) {
      if (isTransient && this.#rooms.size > 0) {
        // The rejected frame may have been the room list.
        this.#sentList = undefined;
        this.#listTimer.set(waitMs, () => this.#sendList());
      }
      if (!room || !(code === "not_found" || code === "not_allowed")) {
        return false;
      }
      room.isRejected = true;
    } else {
      const key = ownKey(roomId, name);
      if (isTransient && this.#own.has(key)) {
        this.#unsent.add(key);
        this.#resendTimer.set(waitMs, () => this.#resend());
        return true;
      }
      this.#own.delete(key);
    }
    const handlers = [...(room?.listeners ?? [])].filter((listener) => listener.onError);
    for (const { onError } of handlers) {
      this.#callListener(() => onError?.({ code, message, name, retryAfterMs }));
    }
    if (handlers.length === 0) {
      const what = name === undefined ? "watching" : `the event ${name} of`;
      this.#onError(
        new KodamaError(`the server rejected ${what} room ${roomId}`, {
          cause: new RefusedError(code, message),
        }),
      );
    }
    return true;
  }

  // -------------------------------------------------------------------------------------------

  #watched(): string[] {
    return [...this.#rooms].filter(([, room]) => room.listeners.size > 0).map(([id]) => id);
  }

  #resubscribe(room: WatchedRoom): void {
    room.isRejected = false;
    this.#sentList = undefined;
    this.#listChanged();
  }

  /** Defers the update, so that ending one watch and starting another keeps the retained values. */
  #listChanged(): void {
    if (this.#link && !this.#listTimer.isSet) {
      this.#listTimer.set(0, () => this.#sendList());
    }
  }

  /** Sends the room list if it has changed, at most once per interval. */
  #sendList(): void {
    for (const [roomId, room] of this.#rooms) {
      if (room.listeners.size === 0) {
        this.#rooms.delete(roomId);
      }
    }
    const roomIds = [...this.#rooms.keys()].filter((id) => !this.#rooms.get(id)?.isRejected).sort();
    const list = roomIds.join();
    if (list !== this.#sentList) {
      if (this.#link?.send({ type: "watch", roomIds })) {
        this.#sentList = list;
      }
      this.#listTimer.set(this.#timing.signalIntervalMs, () => this.#sendList());
    }
  }

  #sendOwn(key: string): boolean {
    const event = this.#own.get(key);
    if (event && !this.#link?.send(event)) {
      return false;
    }
    this.#unsent.delete(key);
    if (event?.data === null) {
      this.#own.delete(key);
    }
    return true;
  }

  /** Sends the unsent `here` values in batches. Always returns false. */
  #resend(): false {
    if (this.#link && !this.#resendTimer.isSet) {
      for (const key of [...this.#unsent].slice(0, RESEND.batchSize)) {
        this.#sendOwn(key);
      }
      if (this.#unsent.size > 0) {
        this.#resendTimer.set(RESEND.intervalMs, () => this.#resend());
      }
    }
    return false;
  }

  #emit(listeners: Set<Subscriber>, event: LiveEvent, only?: Subscriber): void {
    for (const listener of only ? [only] : [...listeners]) {
      if (listeners.has(listener)) {
        this.#callListener(() => listener.onEvent(event));
      }
    }
  }

  #callListener(call: () => void): void {
    try {
      call();
    } catch (error) {
      this.#onError(toError(error));
    }
  }
}

/**
 * Returns the live events of a client, always the same instance. This is a function so that
 * bundlers can drop the code if it is unused.
 */
export function liveEvents(client: Host): LiveEvents {
  return client.live((timing, onError) => new LiveEvents(client, timing, onError));
}

function isSameEvent(event: LiveEvent, known: LiveEvent | undefined): boolean {
  return event.timestamp === known?.timestamp && JSON.stringify(event) === JSON.stringify(known);
}

function ownKey(roomId: string, name: string): string {
  return `${roomId} ${name}`;
}

/** Inserts a value as the newest entry, and evicts the oldest if the map is full. */
function putNewest<T>(values: Map<string, T>, key: string, value: T): void {
  values.delete(key);
  values.set(key, value);
  if (values.size > MAX_RETAINED_VALUES) {
    values.delete(values.keys().next().value as string);
  }
}
