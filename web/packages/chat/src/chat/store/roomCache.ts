import type { HistoryPart, HistoryParts, Message, PageFetcher, RoomHead } from "@kodama/client";
import { openingPage } from "../openingPage";
import type { TimelineLoader } from "../timelineLoader";
import type { Membership } from "./membership";
import { isExpired } from "./messageCache";
import { withPin } from "./pins";
import type { ChatParts } from "./readTracker";
import { unlessRejected } from "./refresher";
import { withOlderEvents } from "./roomEvents";
import type { UserCache } from "./users";

const ALL_PARTS: readonly HistoryPart[] = ["members", "pins", "events"];
/** The parts whose version is `stateRev`. */
const STATE_PARTS: readonly HistoryPart[] = ["members", "events"];
/** The maximum number of events that the server keeps for a room. */
const MAX_EVENTS = 500;

interface Context extends ChatParts {
  readonly users: UserCache;
  readonly members: Membership;
  readonly timelines: TimelineLoader;
}

interface Entry {
  readonly stale: Set<HistoryPart>;
  /** The version at which the members and events were read. */
  stateRev?: string | undefined;
  /** The revision at which the pins were read. Later changes are applied as they arrive. */
  rev?: number | undefined;
  /** The number of requests in flight. */
  requests: number;
  /** Runs after those requests, because their responses may be older than the frames since. */
  readonly deferred: (() => void)[];
}

interface Fetched {
  readonly rev?: number;
  readonly included?: Partial<HistoryParts>;
}

/**
 * Keeps the members, pins and events of the rooms that the user has opened. They arrive with a room's
 * first page of messages. A part becomes stale when the server reports another version of it, and
 * is fetched again only while its room is visible.
 */
export class RoomCache {
  readonly #chat: Context;
  readonly #entries = new Map<string, Entry>();

  constructor(chat: Context) {
    this.#chat = chat;
  }

  /** Returns the functions that stop listening. */
  listen(): (() => void)[] {
    const { client, members } = this.#chat;
    return [
      client.on("welcome", () => {
        for (const roomId of members.shownRoomIds) {
          this.show(roomId);
        }
      }),
      client.on("head", (head) => this.#onHead(head)),
      client.on("changed", (message) =>
        this.#changePins(message.roomId, (pins) => withPin(pins, message)),
      ),
      client.on("changeGap", ({ roomId, lastRev = -1 }) =>
        this.#invalidate(roomId, ["pins"], ({ rev }) => rev !== lastRev),
      ),
      client.on("restored", ({ roomId }) => this.#invalidate(roomId, ALL_PARTS)),
      client.on("room", ({ roomId, change }) =>
        change === "removed" || change === "deleted"
          ? this.#remove(roomId)
          : this.#invalidate(roomId, STATE_PARTS),
      ),
    ];
  }

  /** Fetches the stale parts of a room on screen. */
  show(roomId: string): void {
    this.#entryOf(roomId);
    this.#invalidate(roomId, []);
  }

  /** Fetches a page of messages. The page that opens a room includes the room's stale parts. */
  readonly fetchPage: PageFetcher = (roomId, wanted, { isFirst, ...options }) => {
    const lastSeq = this.#chat.store.getState().rooms.get(roomId)?.lastSeq;
    const isNewest = Object.keys(wanted).every((key) => key === "limit");
    const range = isFirst || isNewest ? openingPage(wanted, lastSeq) : wanted;
    const { api } = this.#chat.client;
    return isFirst && this.#entryOf(roomId).stale.size > 0
      ? this.#request(roomId, (parts) =>
          api.messages(roomId, { ...range, include: [...parts, "authors"] }, options),
        )
      : api.messages(roomId, range, options);
  };

  /** Loads all of a room's events. Events that fail to load are not shown. */
  async loadOlderEvents(roomId: string): Promise<void> {
    const { client, store } = this.#chat;
    const all = await client.api.events(roomId, { limit: MAX_EVENTS }).catch(() => undefined);
    const { roomEvents } = store.getState();
    const newest = roomEvents.get(roomId);
    if (all && newest) {
      const events = { ...withOlderEvents(newest, all), hasMore: false };
      store.setState({ roomEvents: new Map(roomEvents).set(roomId, events) });
    }
  }

  invalidateAllMembers(): void {
    for (const roomId of this.#entries.keys()) {
      this.#invalidate(roomId, STATE_PARTS);
    }
  }

  #onHead({ roomId, stateRev, expiredSeq }: RoomHead): void {
    const isKept = (pin: Message) => !isExpired(pin, expiredSeq);
    this.#changePins(roomId, (pins) => (pins.every(isKept) ? pins : pins.filter(isKept)));
    this.#invalidate(roomId, STATE_PARTS, (entry) => entry.stateRev !== stateRev);
  }

  #changePins(roomId: string, change: (pins: readonly Message[]) => readonly Message[]): void {
    const { store } = this.#chat;
    const apply = () => {
      const { pins } = store.getState();
      const known = pins.get(roomId);
      const next = known && change(known);
      if (next && next !== known) {
        store.setState({ pins: new Map(pins).set(roomId, next) });
      }
    };
    apply();
    this.#afterRequests(roomId, apply);
  }

  #invalidate(roomId: string, parts: readonly HistoryPart[], differs = (_: Entry) => true): void {
    this.#afterRequests(roomId, (entry) => {
      for (const part of differs(entry) ? parts : []) {
        entry.stale.add(part);
      }
      void this.#chat.refresher.runNow(`parts ${roomId}`, () =>
        this.#refresh(roomId).catch(unlessRejected),
      );
    });
  }

  #afterRequests(roomId: string, action: (entry: Entry) => void): void {
    const entry = this.#entries.get(roomId);
    if (entry?.requests) {
      entry.deferred.push(() => action(entry));
    } else if (entry) {
      action(entry);
    }
  }

  async #refresh(roomId: string): Promise<void> {
    const { client, members, timelines } = this.#chat;
    await timelines.opened(roomId); // Its first page may include the parts.
    const entry = this.#entries.get(roomId);
    const isNeeded = members.shownRoomIds.includes(roomId) && entry?.stale.size;
    if (entry?.requests) {
      this.#invalidate(roomId, []);
    } else if (isNeeded) {
      // Only a history page reports the versions of the parts.
      await this.#request(roomId, (include) => client.api.messages(roomId, { limit: 1, include }));
    }
  }

  /** Sends a request for the stale parts, and stores those that the response includes. */
  async #request<T extends Fetched>(
    roomId: string,
    send: (parts: readonly HistoryPart[]) => Promise<T>,
  ): Promise<T> {
    const entry = this.#entryOf(roomId);
    entry.requests++;
    try {
      const response = await send([...entry.stale]);
      if (this.#entries.get(roomId) === entry) {
        this.#accept(roomId, entry, response);
      }
      return response;
    } finally {
      for (const action of --entry.requests === 0 ? entry.deferred.splice(0) : []) {
        action();
      }
    }
  }

  #accept(roomId: string, entry: Entry, { rev = 0, included = {} }: Fetched): void {
    const { store, users } = this.#chat;
    const { stateRev, members, pins, events, authors } = included;
    users.update(authors?.users ?? []);
    if (members && events) {
      entry.stateRev = stateRev;
      this.#chat.members.accept(roomId, members);
      store.setState(({ roomEvents }) => ({
        roomEvents: new Map(roomEvents).set(
          roomId,
          withOlderEvents(events, roomEvents.get(roomId)),
        ),
      }));
    }
    if (pins) {
      entry.rev = rev;
      store.setState((state) => ({ pins: new Map(state.pins).set(roomId, pins.messages) }));
    }
    for (const part of ALL_PARTS.filter((part) => included[part])) {
      entry.stale.delete(part);
    }
  }

  #entryOf(roomId: string): Entry {
    const entry = this.#entries.get(roomId) ?? {
      stale: new Set(ALL_PARTS),
      requests: 0,
      deferred: [],
    };
    this.#entries.set(roomId, entry);
    return entry;
  }

  #remove(roomId: string): void {
    const without = <T>(map: ReadonlyMap<string, T>) =>
      new Map([...map].filter(([id]) => id !== roomId));
    this.#entries.delete(roomId);
    this.#chat.store.setState(({ members, pins, roomEvents }) => ({
      members: without(members),
      pins: without(pins),
      roomEvents: without(roomEvents),
    }));
  }
}
