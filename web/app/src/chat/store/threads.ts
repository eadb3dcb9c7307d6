import type { FollowedThread, KodamaApi, LocalChanges, Message } from "@kodama/client";
import type { Refresher } from "./refresher";
import { ServerList } from "./serverList";

const PAGE_SIZE = 50;

/**
 * The threads that the user follows, with their unread counts, ordered by latest reply. The server
 * sends a `state` frame after each reply in one of them, which causes a refetch.
 */
export class ThreadStore {
  readonly #changes: Pick<LocalChanges, "follow" | "unfollow" | "pending">;
  readonly list: ServerList<FollowedThread>;

  constructor(
    api: Pick<KodamaApi, "threads">,
    changes: Pick<LocalChanges, "follow" | "unfollow" | "pending">,
    refresher: Refresher,
  ) {
    this.#changes = changes;
    this.list = new ServerList("threads", refresher, async (cursor) => {
      const { threads, nextCursor } = await api.threads.list({ limit: PAGE_SIZE, cursor });
      return { items: this.#withPending(threads, cursor === undefined), nextCursor };
    });
  }

  /** Applies an edit or a deletion. */
  changed(message: Message): void {
    if (message.threadSeq !== undefined && message.messageType === "deleted") {
      this.list.loadSoon();
    }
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

/** Finds a followed thread by its root message. */
export function findThread(
  threads: readonly FollowedThread[],
  roomId: string,
  rootSeq: number,
): FollowedThread | undefined {
  return threads.find(({ message }) => message.seq === rootSeq && message.roomId === roomId);
}
