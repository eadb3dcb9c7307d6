import type { Message } from "../api/schemas.js";
import type { KodamaClient } from "../client.js";
import { sleep } from "../runtime/timing.js";
import { PAGE_SIZE } from "./pages.js";
import { RetainedRoom } from "./retained-room.js";
import type { ThreadSource } from "./thread.js";
import { pageFetcher, Timeline } from "./timeline.js";
import type { TimelineCacheOptions, TimelineStore } from "./types.js";

const MAX_ROOMS = 50;

/** How long timelines wait for the store before they fetch their first page. */
const STORE_WAIT_MS = 1_000;

/**
 * Retains the messages of the 50 most recently opened rooms, so that they reopen without a request.
 * For each room it keeps the newest 200 messages and 200 around the last reading position. Live
 * frames keep them current. A room that missed frames catches up when it is opened, not before.
 *
 * A room is discarded when the user loses access to it or the server is restored from a backup. The
 * cache ends with its client.
 */
export class TimelineCache {
  readonly #source: ReturnType<KodamaClient["source"]>;
  readonly #options: TimelineCacheOptions;
  /** Least recently opened first. */
  #rooms = new Map<string, RetainedRoom>();
  #restoring: Promise<void> | undefined;
  #isClosed = false;

  constructor(client: KodamaClient, options: TimelineCacheOptions = {}) {
    this.#source = client.source();
    this.#options = options;
    client.on("message", (message) => this.#rooms.get(message.roomId)?.append(message));
    client.on("head", ({ roomId, expiredSeq }) => this.#rooms.get(roomId)?.expire(expiredSeq));
    client.on("restored", ({ roomId }) => this.#rooms.get(roomId)?.clear());
    client.on("welcome", () => this.#removeUnlisted([...this.#rooms.keys()]));
    client.on("room", ({ roomId, change }) => {
      if (change === "removed" || change === "deleted") {
        this.#remove(roomId);
      }
    });
    client.connection.subscribe(() => {
      const state = client.connection.get();
      this.#isClosed = state.status === "stopped" && state.reason !== "replaced";
      if (this.#isClosed) {
        for (const room of this.#rooms.values()) {
          room.close();
        }
        this.#rooms.clear();
      }
    });
    if (options.store) {
      this.#restoring = Promise.race([this.#restore(options.store), sleep(STORE_WAIT_MS)]).finally(
        () => {
          this.#restoring = undefined;
        },
      );
    }
  }

  /**
   * Opens a timeline like `KodamaClient.timeline`. It is `ready` at once if its starting point is
   * retained. Otherwise it fetches a page, and shows the retained messages if that fails.
   */
  open(roomId: string, from?: number): Timeline {
    this.#touch(roomId);
    return new Timeline(this.source(), roomId, from);
  }

  /**
   * Fetches the newest 100 messages of a room without opening it, unless they are retained and
   * current. Rejects if the request fails.
   */
  async prefetch(roomId: string, signal = new AbortController().signal): Promise<void> {
    await this.#restoring;
    const room = this.#rooms.get(roomId) ?? this.#addUnopened(roomId);
    const tail = room?.findCurrentTail();
    if (!room || (tail && (!tail.hasBefore || tail.messages.length >= PAGE_SIZE))) {
      return;
    }
    const options = { signal, isFirst: !room.findAny() };
    const page = await pageFetcher(this.source())(roomId, { limit: PAGE_SIZE }, options);
    const { messages, hasMore, rev = 0 } = page;
    // An older page would undo a deletion that arrived during the request.
    if (rev >= (room.version?.lastRev ?? 0)) {
      const expiredSeq = room.findAny()?.expiredSeq ?? 0;
      room.save({ roomId, messages, rev, expiredSeq, hasBefore: hasMore, hasAfter: false });
    }
  }

  /** Counts a room as opened now, so that its prefetched messages are not the first to be discarded. */
  keep(roomId: string): void {
    this.#touch(roomId);
  }

  /** Returns whether any messages of a room are retained. They may be out of date. */
  has(roomId: string): boolean {
    return this.#rooms.get(roomId)?.findAny() !== undefined;
  }

  /** Returns a retained message, unless its room has missed changes. */
  message(roomId: string, seq: number): Message | undefined {
    const snapshot = this.#rooms.get(roomId)?.findCurrent(seq);
    return snapshot?.messages.find((message) => message.seq === seq);
  }

  /** @internal Returns the dependencies of a timeline or a thread. */
  source(): ThreadSource {
    return {
      ...this.#source,
      fetchPage: this.#options.fetchPage,
      skipReplies: this.#options.skipReplies,
      lastSeqOf: this.#options.lastSeqOf,
      retained: (roomId) => this.#rooms.get(roomId),
      restoring: this.#restoring,
    };
  }

  async #restore(store: TimelineStore): Promise<void> {
    const snapshots = await store.load().catch(() => []);
    if (this.#isClosed) {
      return;
    }
    const unopened = new Map<string, RetainedRoom>();
    for (const snapshot of snapshots) {
      let room = this.#rooms.get(snapshot.roomId);
      if (!room) {
        room = this.#create(snapshot.roomId);
        unopened.set(snapshot.roomId, room);
      }
      room.restore(snapshot);
      room.connected();
    }
    this.#rooms = new Map([...unopened, ...this.#rooms]);
    this.#removeUnlisted(snapshots.map(({ roomId }) => roomId));
    this.#evict();
  }

  /** Returns a room as the most recently used one, or undefined if the client has ended. */
  #touch(roomId: string): RetainedRoom | undefined {
    if (this.#isClosed) {
      return undefined;
    }
    const room = this.#rooms.get(roomId) ?? this.#create(roomId);
    this.#rooms.delete(roomId);
    this.#rooms.set(roomId, room);
    this.#evict();
    return room;
  }

  /** Adds a room as the least recently used one. It may exceed the limit by one, so that it evicts no opened room. */
  #addUnopened(roomId: string): RetainedRoom | undefined {
    if (this.#isClosed) {
      return undefined;
    }
    this.#evict();
    const room = this.#create(roomId);
    this.#rooms = new Map([[roomId, room], ...this.#rooms]);
    return room;
  }

  #create(roomId: string): RetainedRoom {
    const { changes, versions } = this.#source;
    return new RetainedRoom(roomId, changes, versions, this.#options.store);
  }

  #evict(): void {
    for (const roomId of [...this.#rooms.keys()].slice(0, -MAX_ROOMS)) {
      this.#remove(roomId);
    }
  }

  /** Removes those of the rooms whose membership the last welcome did not confirm. */
  #removeUnlisted(roomIds: readonly string[]): void {
    const { versions } = this.#source;
    for (const roomId of roomIds) {
      if (versions.isKnown && !versions.get(roomId)) {
        this.#remove(roomId);
      }
    }
  }

  #remove(roomId: string): void {
    this.#rooms.get(roomId)?.close();
    this.#rooms.delete(roomId);
    this.#options.store?.remove(roomId);
  }
}
