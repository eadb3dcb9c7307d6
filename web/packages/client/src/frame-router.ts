import type { KodamaApi } from "./api/kodama-api.js";
import type { Message } from "./api/schemas.js";
import { CurrentCalls } from "./calls/current-calls.js";
import { ChangeFeed } from "./changes/change-feed.js";
import type { ChangeOutbox } from "./changes/change-outbox.js";
import type { ClientOptions } from "./client-options.js";
import * as CloseCode from "./connection/close-codes.js";
import type { FrameSender } from "./connection/connection.js";
import { DeliveryReporter } from "./connection/delivery-reporter.js";
import type { ErrorFrame, ServerFrame } from "./connection/frames.js";
import { Signals } from "./connection/signals.js";
import type { MarkedUnread, RoomChange, Welcome } from "./connection/types.js";
import { KodamaError, ProblemError, RefusedError } from "./errors.js";
import type { KodamaEvents } from "./events.js";
import type { LiveEvents } from "./live-events/live-events.js";
import { DEFAULT_LIMITS } from "./outbox/content-limits.js";
import type { Outbox } from "./outbox/outbox.js";
import type { Emitter } from "./runtime/emitter.js";
import type { Timing } from "./runtime/timing.js";
import { RestoreDetector } from "./sync/restore-detector.js";
import { RoomStreams } from "./sync/room-streams.js";
import { RoomVersions } from "./sync/room-versions.js";
import type { CursorStore } from "./sync/types.js";

/** The options that all components of a client share. */
interface CommonOptions {
  readonly userId: string;
  readonly timing: Timing;
  readonly random: () => number;
  readonly onError: (error: Error) => void;
}

/** The components that the client creates and the router updates. */
interface ClientComponents {
  readonly events: Emitter<KodamaEvents>;
  readonly outbox: Outbox;
  readonly changes: ChangeOutbox;
  readonly cursors: CursorStore;
}

/** Applies the server's frames to the state of a client, and emits the resulting events. */
export class FrameRouter {
  readonly streams: RoomStreams;
  readonly restores: RestoreDetector;
  readonly signals: Signals;
  readonly feed = new ChangeFeed();
  readonly versions: RoomVersions = new RoomVersions((roomId) =>
    this.#events.emit("changeGap", { roomId, lastRev: this.versions.get(roomId)?.lastRev }),
  );
  readonly calls = new CurrentCalls();
  /** The open connection, from its welcome until it closes. */
  link: FrameSender | undefined;
  /** The content limits of the last welcome. */
  limits = DEFAULT_LIMITS;
  readonly #api: KodamaApi;
  readonly #userId: string;
  readonly #events: Emitter<KodamaEvents>;
  readonly #outbox: Outbox;
  readonly #changes: ChangeOutbox;
  readonly #deliveryReporter: DeliveryReporter;
  #live: LiveEvents | undefined;

  constructor(options: ClientOptions, common: CommonOptions, components: ClientComponents) {
    this.#api = options.session.api;
    this.#userId = common.userId;
    this.#events = components.events;
    this.#outbox = components.outbox;
    this.#changes = components.changes;
    this.streams = new RoomStreams({
      ...common,
      startAt: options.startAt ?? "live",
      maxCatchUp: options.maxCatchUp ?? Number.POSITIVE_INFINITY,
      cursors: components.cursors,
      onMessage: (message) => this.#onMessage(message),
      onGap: (gap) => {
        this.#outbox.forgetAcked(gap.roomId);
        this.#events.emit("gap", gap);
      },
      onRestored: (room) => {
        this.#outbox.forgetAcked(room.roomId);
        this.signals.remove(room.roomId);
        this.#events.emit("restored", room);
      },
      onStuck: (roomId) => void this.#checkRoom(roomId),
    });
    this.restores = new RestoreDetector({
      ...common,
      streams: this.streams,
      versions: this.versions,
      feed: this.feed,
      cursors: components.cursors,
    });
    this.signals = new Signals({
      ...common,
      onTyping: (typing) => this.#events.emit("typing", typing),
    });
    this.#deliveryReporter = new DeliveryReporter(options.isShown ?? isPageVisible);
  }

  /** Returns the live events, creating them on first use. */
  live(create: () => LiveEvents): LiveEvents {
    if (!this.#live) {
      this.#live = create();
      if (this.link) {
        this.#live.connected(this.link);
      }
    }
    return this.#live;
  }

  onWelcome(link: FrameSender, welcome: Welcome): void {
    const isRenewal = this.link === link;
    this.link = link;
    this.limits = welcome.maxContent === undefined ? DEFAULT_LIMITS : welcome;
    const { rooms, moreRooms } = welcome;
    const known = this.streams.rooms();
    this.streams.connected(link);
    if (isRenewal) {
      for (const room of rooms) {
        this.versions.observe(room);
      }
      this.streams.positions(rooms);
    } else {
      this.restores.apply(welcome, rooms);
      this.#live?.connected(link);
    }
    this.feed.connected(rooms);
    this.#changes.connected();
    this.signals.connected(link, welcome);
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

  onDisconnect(code: number): void {
    this.link = undefined;
    if (code === CloseCode.FRAME_TOO_LARGE) {
      this.#outbox.frameTooLarge();
    }
    this.#outbox.disconnected();
    this.#changes.disconnected();
    this.streams.disconnected();
    this.signals.disconnected();
    this.#deliveryReporter.disconnected();
    this.#live?.disconnected();
    this.calls.clear();
  }

  /** Looks up the known rooms that a truncated welcome did not list. */
  async #syncUnlistedRooms(link: FrameSender, unlisted: Set<string>): Promise<void> {
    try {
      let cursor: string | undefined;
      while (unlisted.size > 0) {
        const page = await this.#api.rooms({ limit: 500, cursor });
        if (link !== this.link) {
          return;
        }
        this.streams.positions(page.rooms.filter((room) => unlisted.delete(room.roomId)));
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
    const known = new Set(this.streams.rooms());
    for (const roomId of roomIds) {
      // Several rejected frames can report the same room.
      if (known.has(roomId)) {
        this.#onRoomChange({ roomId, change: "removed" });
      }
    }
  }

  onFrame(frame: Exclude<ServerFrame, { type: "welcome" | "reconnect" }>): void {
    switch (frame.type) {
      case "message": {
        const { type: _, ...message } = frame;
        this.streams.message(message);
        break;
      }
      case "sync":
        this.feed.joined(frame.roomId, frame.rev ?? 0);
        this.streams.page(frame.roomId, frame.messages, frame.hasMore);
        break;
      case "changes":
        this.versions.changed(frame.roomId, frame.afterRev, frame.rev);
        this.streams.changed(frame.roomId, frame.messages);
        this.feed.changed(frame);
        for (const message of frame.messages) {
          this.#changes.confirm(message);
          this.#events.emit("changed", message);
        }
        break;
      case "head": {
        const { type: _, ...head } = frame;
        this.versions.observe(head);
        this.streams.positions([head]);
        this.#events.emit("head", head);
        break;
      }
      case "epoch":
        this.restores.apply(frame);
        break;
      case "ack":
        this.#outbox.ack(frame.clientId);
        break;
      case "error":
        this.#onErrorFrame(frame);
        break;
      case "read": {
        const { type: _, ...mark } = frame;
        this.signals.onRead(mark);
        this.#events.emit("read", mark);
        break;
      }
      case "unread": {
        const { type: _, ...mark } = frame;
        this.onUnread(mark);
        break;
      }
      case "mention": {
        const { type: _, ...status } = frame;
        this.#events.emit("mention", status);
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
      case "ephemeral": {
        const { type: _, ...message } = frame;
        this.#events.emit("ephemeral", message);
        break;
      }
      case "typing":
        this.signals.onTyping(frame);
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
      case "call": {
        const { type: _, ...call } = frame;
        this.calls.update(call);
        this.#events.emit("call", call);
        break;
      }
      case "signal": {
        const { type: _, ...signal } = frame;
        this.#events.emit("signal", signal);
        break;
      }
      case "pong":
        break;
    }
  }

  onUnread(mark: MarkedUnread): void {
    this.signals.onUnread(mark);
    this.#events.emit("unread", mark);
  }

  /** Publishes the state of a message from an HTTP response. */
  onMessageUpdate(message: Message): void {
    this.feed.updated(message);
    this.#events.emit("changed", message);
  }

  #onMessage(message: Message): void {
    this.versions.message(message.roomId, message.seq);
    this.signals.onMessage(message);
    this.#events.emit("message", message);
    // Confirm last, so that a view always finds the message in the timeline or in the outbox.
    if (message.userId === this.#userId) {
      this.#outbox.confirm(message);
    } else {
      this.#deliveryReporter.received(message);
    }
  }

  #onErrorFrame(frame: ErrorFrame): void {
    const { clientId, callId } = frame;
    if (clientId !== undefined) {
      this.#outbox.onError({ ...frame, clientId });
      return;
    }
    if (callId !== undefined) {
      this.#events.emit("signalRefused", { ...frame, callId });
      return;
    }
    if (this.#live?.onError(frame)) {
      return;
    }
    this.streams.onError(frame);
    this.signals.onError(frame);
    const cause = new RefusedError(frame.code, frame.message);
    this.#events.emit("error", new KodamaError(`server error ${cause.message}`, { cause }));
  }

  #onRoomChange(change: RoomChange): void {
    const { roomId, lastSeq } = change;
    if (change.change === "removed" || change.change === "deleted") {
      this.streams.remove(roomId);
      this.versions.remove(roomId);
      this.signals.remove(roomId);
      this.calls.remove(roomId);
      this.#outbox.forgetAcked(roomId);
    } else if (change.change === "added" && lastSeq !== undefined) {
      this.streams.positions([{ roomId, lastSeq }]);
    }
    this.#events.emit("room", change);
  }

  /** Checks whether the user still has access to a room whose history cannot be synced. */
  async #checkRoom(roomId: string): Promise<void> {
    try {
      await this.#api.room(roomId);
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
