import {
  ChannelPreview,
  type KodamaClient,
  type Message,
  type Timeline,
  TimelineCache,
  type TimelineCacheOptions,
} from "@kodama/client";
import type { RoomList } from "./store/roomList";
import type { ChatStore } from "./store/store";

/** Opens room timelines. Preloads a room's messages in parallel with the room itself. */
export class TimelineLoader {
  readonly cache: TimelineCache;
  readonly previews: ChannelPreview;
  readonly #store: ChatStore;
  readonly #rooms: RoomList;
  /** The most recently created timeline. */
  #timeline: Timeline | undefined;
  /** The callers of `opened` that wait for a change of that timeline. */
  readonly #waiting: (() => void)[] = [];
  /**
   * A prefetched timeline and the position at which it opens; undefined means the end of the room.
   */
  #preloaded: { readonly timeline: Timeline; readonly from: number | undefined } | undefined;
  #preloading: { readonly roomId: string; readonly done: Promise<void> } | undefined;

  constructor(
    client: KodamaClient,
    store: ChatStore,
    rooms: RoomList,
    options?: TimelineCacheOptions,
  ) {
    const lastSeqOf = (roomId: string) => {
      const { rooms, storedRooms } = store.getState();
      return storedRooms.has(roomId) ? undefined : rooms.get(roomId)?.lastSeq;
    };
    const replies = { skipReplies: options?.skipReplies ?? true, lastSeqOf };
    this.cache = new TimelineCache(client, { ...options, ...replies });
    this.previews = new ChannelPreview(client, replies);
    this.#store = store;
    this.#rooms = rooms;
  }

  /**
   * Fetches a room in parallel with its opening messages: those at the requested position, at the
   * first unread message, or else the latest.
   */
  async preload(roomId: string, targetSeq?: number): Promise<void> {
    if (this.#preloading?.roomId === roomId) {
      await this.#preloading.done;
      const { rooms, missingRooms } = this.#store.getState();
      if (rooms.has(roomId) || missingRooms.has(roomId)) {
        return;
      }
    }
    const preloading = { roomId, done: this.#preload(roomId, targetSeq) };
    this.#preloading = preloading;
    await preloading.done;
    if (this.#preloading === preloading) {
      this.#preloading = undefined;
    }
  }

  async #preload(roomId: string, targetSeq: number | undefined): Promise<void> {
    const preloaded = this.#preloadTimeline(roomId, targetSeq);
    await this.#rooms.loadUnlisted(roomId);
    if (this.#preloaded !== preloaded) {
      return;
    }
    const role = this.#store.getState().rooms.get(roomId)?.role ?? null;
    const from = this.#startSeqOf(roomId, targetSeq);
    if (role === null) {
      this.#preloaded = undefined;
      preloaded.timeline.close();
    } else if (from !== preloaded.from) {
      this.#preloadTimeline(roomId, from);
    }
  }

  #preloadTimeline(roomId: string, from: number | undefined) {
    this.#preloaded?.timeline.close();
    this.#preloaded = { timeline: this.#create(roomId, from), from };
    return this.#preloaded;
  }

  #startSeqOf(roomId: string, targetSeq: number | undefined): number | undefined {
    const room = this.#store.getState().rooms.get(roomId);
    return targetSeq ?? (room && room.unread > 0 ? room.readSeq + 1 : undefined);
  }

  /**
   * Opens a room's timeline at the requested message, at the first unread message, or at the end.
   */
  open(roomId: string, targetSeq?: number): Timeline {
    if (this.#store.getState().rooms.get(roomId)?.role === null) {
      return this.previews.open(roomId, targetSeq);
    }
    const from = this.#startSeqOf(roomId, targetSeq);
    const preloaded = this.#preloaded;
    this.#preloaded = undefined;
    if (preloaded?.timeline.roomId === roomId && preloaded.from === from) {
      return preloaded.timeline;
    }
    preloaded?.timeline.close();
    return this.#create(roomId, from);
  }

  /** Resolves when the room's timeline is no longer loading, or another room has been opened. */
  async opened(roomId: string): Promise<void> {
    while (this.#timeline?.roomId === roomId && this.#timeline.get().status === "loading") {
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
    }
  }

  /** Returns a message of a retained room. */
  findMessage(roomId: string, seq: number): Message | undefined {
    return this.cache.message(roomId, seq);
  }

  #create(roomId: string, from: number | undefined): Timeline {
    const wake = () => {
      for (const resolve of this.#waiting.splice(0)) {
        resolve();
      }
    };
    this.#timeline = this.cache.open(roomId, from);
    this.#timeline.subscribe(wake);
    wake();
    return this.#timeline;
  }
}
