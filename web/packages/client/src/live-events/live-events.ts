import type { FrameSender } from "../connection/connection.js";
import type { ClientFrame, ErrorFrame } from "../connection/frames.js";
import type { Refusal, RoomChange } from "../connection/types.js";
import { KodamaError, RefusedError, toError } from "../errors.js";
import { Timer, type Timing } from "../runtime/timing.js";
import type { Keep, LiveEvent } from "./types.js";

/** Most rooms whose events one connection may watch. */
const MAX_ROOMS = 100;

/** Most values that are known of a room, and most that are this client's own; the oldest goes. */
const MAX_RETAINED_VALUES = 1_000;

/** What a reconnect repeats leaves room for new events: the server takes 50 a second. */
const RESEND = { batchSize: 20, intervalMs: 1_000 };

/** In characters. The server takes less; far more would end the connection. */
const MAX_DATA_LENGTH = 64 * 1024;

/** One listener's interest in a room. */
export interface Watch {
  /** Idempotent; other listeners of the room go on. */
  end(): void;
}

/** Why a room cannot be watched, or an event was not told; `name` is the event's. */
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
  /** What is so for now, the oldest first. */
  readonly retained: Map<string, LiveEvent>;
  /** What of it this connection has not confirmed. */
  unconfirmed: Set<string>;
  isRejected: boolean;
}

/** The client whose connection it is. */
interface Host {
  on(event: "room", listener: (change: RoomChange) => void): () => void;
  live(create: (timing: Timing, onError: (error: Error) => void) => LiveEvents): LiveEvents;
}

type OwnEvent = Extract<ClientFrame, { type: "event" }>;

/**
 * What passes in rooms and is not kept: positions, hearts, prices. An event comes at most once, and
 * not at all to who is not connected; what must not be lost is a message.
 */
export class LiveEvents {
  readonly #timing: Timing;
  readonly #onError: (error: Error) => void;
  readonly #rooms = new Map<string, WatchedRoom>();
  readonly #listTimer = new Timer();
  /** The list that the server has; undefined when it is to be told anew. */
  #sentList: string | undefined = "";
  #link: FrameSender | undefined;

  /** What this connection keeps in rooms: the server takes it away with the connection. */
  readonly #own = new Map<string, OwnEvent>();
  /** Of those, the ones to be sent. */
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
   * Hears the events of a room, over any number of connections: first the values that are kept there,
   * then what comes. After an absence it hears which values are others now, with `data: null` where
   * there is none any more.
   *
   * @param onError hears why the room cannot be watched, or an event sent to it was not told; without
   *     one that is an `error` event of the client
   * @throws KodamaError past 100 rooms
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
   * Tells everybody who watches a room, this client too. Nobody says whether it arrived.
   *
   * @param data any JSON of at most 4 KiB; null takes a kept value away
   * @returns false when there is no connection: it is gone then, but for a value that is kept `here`,
   *     whose newest state is sent with the next connection, and with each one after that
   * @throws RefusedError when it is far too long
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
  // What the client tells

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
      // The server tells all that it keeps again with each list.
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
      // It follows all that the room keeps: what did not come is there no more.
      for (const key of room.unconfirmed) {
        const gone = room.retained.get(key);
        if (gone && room.retained.delete(key)) {
          this.#emit(room.listeners, { ...gone, data: null });
        }
      }
      room.unconfirmed.clear();
    }
  }

  /** @internal The server refused something; whether it was one of these. */
  onError({ roomId = "", name, code, message, retryAfterMs }: ErrorFrame): boolean {
    const isTransient = code === "rate_limited" || code === "busy";
    const waitMs = retryAfterMs ?? RESEND.intervalMs;
    const room = this.#rooms.get(roomId);
    if (name === undefined) {
      if (isTransient && this.#rooms.size > 0) {
        // Perhaps the list.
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

  /** Soon, so that who ends one watch and begins another does not lose what is known of the room. */
  #listChanged(): void {
    if (this.#link && !this.#listTimer.isSet) {
      this.#listTimer.set(0, () => this.#sendList());
    }
  }

  /** If it is another than the server has; then no more often than the interval. */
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

  /** Sends what is kept by this connection and not sent yet, some at a time; always false. */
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

/** The live events of a client: the same object each time. Who does not import this does not load it. */
export function liveEvents(client: Host): LiveEvents {
  return client.live((timing, onError) => new LiveEvents(client, timing, onError));
}

function isSameEvent(event: LiveEvent, known: LiveEvent | undefined): boolean {
  return event.timestamp === known?.timestamp && JSON.stringify(event) === JSON.stringify(known);
}

function ownKey(roomId: string, name: string): string {
  return `${roomId} ${name}`;
}

/** As the newest; the oldest goes when there are too many. */
function putNewest<T>(values: Map<string, T>, key: string, value: T): void {
  values.delete(key);
  values.set(key, value);
  if (values.size > MAX_RETAINED_VALUES) {
    values.delete(values.keys().next().value as string);
  }
}
