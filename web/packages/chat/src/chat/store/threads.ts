import type {
  FollowedThread,
  KodamaApi,
  LocalChanges,
  Message,
  Room,
  ThreadPage,
} from "@kodama/client";
import type { Refresher } from "./refresher";
import { type ListState, ServerList } from "./serverList";
import { fetchState } from "./stateBatch";

const PAGE_SIZE = 50;

type ThreadApi = Pick<KodamaApi, "threads" | "room" | "myState">;

/**
 * The threads that the user follows, with their unread counts, ordered by latest reply. The server
 * sends a `state` frame after each reply in one of them, and the threads of that room are then
 * fetched together with the room's counts.
 */
export class ThreadStore {
  readonly #api: ThreadApi;
  /** The rooms whose threads are outdated, each with a token of its latest change. */
  readonly #staleRooms = new Map<string, object>();
  readonly #changes: Pick<LocalChanges, "follow" | "unfollow" | "pending">;
  readonly list: ServerList<FollowedThread>;

  constructor(
    api: ThreadApi,
    changes: Pick<LocalChanges, "follow" | "unfollow" | "pending">,
    refresher: Refresher,
  ) {
    this.#api = api;
    this.#changes = changes;
    this.list = new ServerList("threads", refresher, async (cursor) => {
      const read = () => api.threads.list({ limit: PAGE_SIZE, cursor });
      const { threads, nextCursor } = await (cursor ? read() : fetchState(api, "threads", read));
      return { items: this.#withPending(threads, cursor === undefined), nextCursor };
    });
  }

  /** Makes `fetchRoom` include the room's threads. */
  invalidate(roomId: string): void {
    this.#staleRooms.set(roomId, {});
  }

  /** Fetches a room, and in the same request its threads if they are outdated. */
  async fetchRoom(roomId: string): Promise<Room> {
    const change = this.#staleRooms.get(roomId);
    if (!change) {
      return this.#api.room(roomId);
    }
    const { included: _, ...room } = await this.list.patch(
      () => this.#api.room(roomId, { include: ["threads"] }),
      (list, { included }) => {
        if (this.#staleRooms.get(roomId) !== change) {
          return list.items; // Another request supersedes this one.
        }
        this.#staleRooms.delete(roomId);
        const merged = included?.threads && withRoomThreads(list, roomId, included.threads);
        return merged && this.#withPending(merged, true);
      },
    );
    return room;
  }

  /** Whether a thread is listed, or may be once the list is up to date. */
  mayList(roomId: string, rootSeq: number): boolean {
    const { items, isLoading, store } = this.list;
    const isOutdated = !store.getState().list || isLoading || this.#staleRooms.has(roomId);
    return isOutdated || !!findThread(items, roomId, rootSeq);
  }

  /** Applies an edit or a deletion. */
  changed(message: Message): void {
    this.#update(message.roomId, message.seq, (thread) =>
      (thread.message.rev ?? 0) < (message.rev ?? 0) ? { ...thread, message } : thread,
    );
  }

  /** Shows a thread as read up to `seq`. */
  read(roomId: string, rootSeq: number, seq: number): void {
    this.#update(roomId, rootSeq, (thread) => {
      const unread = seq < (thread.message.replies?.lastSeq ?? 0) ? thread.unread : 0;
      return thread.readSeq < seq ? { ...thread, readSeq: seq, unread } : thread;
    });
  }

  /** Shows a thread as unread from `seq`. The exact count follows from the server. */
  unread(roomId: string, rootSeq: number, seq: number): void {
    this.#update(roomId, rootSeq, (thread) =>
      thread.readSeq < seq ? thread : { ...thread, readSeq: seq - 1, unread: thread.unread + 1 },
    );
  }

  /**
   * Follows or unfollows a thread. The change applies locally at once and on the server as soon as
   * possible.
   */
  follow(root: Message, follows: boolean): void {
    this.#changes[follows ? "follow" : "unfollow"](root);
    const known = findThread(this.list.items, root.roomId, root.seq);
    const readSeq = root.replies?.lastSeq ?? root.seq;
    this.list.change((threads) => [
      ...(follows ? [known ?? { message: root, unread: 0, readSeq }] : []),
      ...threads.filter(({ message }) => message.messageId !== root.messageId),
    ]);
  }

  /** Applies the pending local changes to a server response. */
  #withPending(
    threads: readonly FollowedThread[],
    isBeginning: boolean,
  ): readonly FollowedThread[] {
    let list = threads;
    for (const { roomId, seq, deed } of this.#changes.pending.get()) {
      const known = findThread(list, roomId, seq);
      const here = findThread(this.list.items, roomId, seq);
      if (deed.kind === "unfollow") {
        list = list.filter((thread) => thread !== known);
      } else if (deed.kind === "follow" && isBeginning && here && !known) {
        list = [here, ...list];
      }
    }
    return list;
  }

  #update(roomId: string, rootSeq: number, next: (thread: FollowedThread) => FollowedThread): void {
    this.list.change((threads) => {
      const known = findThread(threads, roomId, rootSeq);
      return known ? threads.map((thread) => (thread === known ? next(thread) : thread)) : threads;
    });
  }
}

/** The server's order: by latest reply, room ID and root, all descending. */
function byLatestReply({ message: a }: FollowedThread, { message: b }: FollowedThread): number {
  const timeOf = ({ replies, timestamp }: Message) => Date.parse(replies?.lastAt ?? timestamp);
  return (
    timeOf(b) - timeOf(a) ||
    b.roomId.localeCompare(a.roomId, "en", { numeric: true }) ||
    b.seq - a.seq
  );
}

/** Replaces one room's threads. Returns undefined if the page ends before the loaded list does. */
function withRoomThreads(
  { items, cursor }: ListState<FollowedThread>,
  roomId: string,
  { threads, nextCursor }: ThreadPage,
): readonly FollowedThread[] | undefined {
  const last = cursor === undefined ? undefined : items.at(-1);
  const inRange = threads.filter((thread) => !last || byLatestReply(thread, last) <= 0);
  return nextCursor !== undefined && inRange.length === threads.length
    ? undefined
    : [...items.filter(({ message }) => message.roomId !== roomId), ...inRange].sort(byLatestReply);
}

/** Finds a followed thread by its root message. */
export function findThread(
  threads: readonly FollowedThread[],
  roomId: string,
  rootSeq: number,
): FollowedThread | undefined {
  return threads.find(({ message }) => message.seq === rootSeq && message.roomId === roomId);
}
