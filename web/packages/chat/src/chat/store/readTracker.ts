import {
  isInRoom,
  type KodamaClient,
  type MarkedUnread,
  type Message,
  type Room,
} from "@kodama/client";
import { clearStorage } from "@kodama/ui/browser";
import { loadPending, needsRequest, type Pending, storePending } from "./pendingReads";
import { type Refresher, unlessRejected } from "./refresher";
import type { RoomList } from "./roomList";
import { readUpTo, withMentions, withUpdate } from "./rooms";
import type { ChatStore } from "./store";
import { findThread, type ThreadStore } from "./threads";

/** The maximum number of mentions per request. */
const BATCH_SIZE = 200;

/** The parts of a `Chat` that reads use. */
export interface ChatParts {
  readonly client: KodamaClient;
  readonly store: ChatStore;
  readonly refresher: Refresher;
  readonly rooms: RoomList;
  readonly threads: ThreadStore;
}

/**
 * Reports what the user has seen: room markers, thread markers and mentions, each independent of the
 * others. A read shows at once, and is kept over outages and reloads until the server has it.
 */
export class ReadTracker {
  /** Rooms and threads in which the user marked a message unread. Nothing in them is read until they are opened again. */
  readonly held = new Set<string>();
  readonly #chat: ChatParts;
  readonly #key: string;
  readonly #pending = new Map<string, Pending>();
  /** The highest marker that this page has reported for each thread. */
  readonly #threadMarkers = new Map<string, number>();
  /** The markers of threads that the user did not follow when reading them. */
  readonly #unreported = new Map<string, number>();
  /** The markers of open threads that have unread replies off screen. */
  readonly #keptMarkers = new Map<string, number>();
  /** The markers of threads with an own reply that was written before the page had caught up. */
  readonly #delayedMarkers = new Map<string, number>();
  /** The room markers that an Undo has restored, until the server reports them. */
  readonly #undone = new Set<string>();
  /** Until the thread list has been loaded more often than this, it dates from before the connection. */
  #reloadsAtConnect = -1;

  constructor(chat: ChatParts, userId: string) {
    this.#chat = chat;
    this.#key = `kodama.reads.${userId}`;
  }

  /** Sends the reads that an earlier page left pending. */
  resume(): void {
    for (const [roomId, pending] of Object.entries(loadPending(this.#key))) {
      this.#change(roomId, (own) => Object.assign(own, pending));
      this.#chat.client.read(roomId, pending.seq);
    }
  }

  /** Discards all pending reads, on sign-out. */
  clear(): void {
    this.#pending.clear();
    clearStorage(this.#key);
  }

  /** Discards the reads of a restored room, in which their positions can belong to unseen messages. */
  restored(roomId: string): void {
    this.#persist(roomId, { seq: 0, threads: {}, mentions: {} });
    for (const markers of [
      this.#threadMarkers,
      this.#unreported,
      this.#keptMarkers,
      this.#delayedMarkers,
    ]) {
      for (const key of markers.keys()) {
        if (key.startsWith(`${roomId} `)) {
          markers.delete(key);
        }
      }
    }
  }

  room(roomId: string, seq: number): void {
    this.#chat.client.read(roomId, seq);
    if (seq > (this.#chat.store.getState().rooms.get(roomId)?.readSeq ?? seq)) {
      this.#change(roomId, (pending) => {
        pending.seq = seq;
      });
    }
  }

  thread(roomId: string, rootSeq: number, seq: number): void {
    const { threads, store } = this.#chat;
    const key = `${roomId} ${rootSeq}`;
    const listed = () => findThread(threads.list.items, roomId, rootSeq);
    const before = listed();
    if (
      this.held.has(key) ||
      seq <= Math.max(this.#threadMarkers.get(key) ?? rootSeq, before?.readSeq ?? 0)
    ) {
      return;
    }
    // An unread thread can also be beyond the loaded pages of the list.
    const mayBeUnlisted =
      threads.list.store.getState().list?.cursor &&
      store.getState().rooms.get(roomId)?.unreadThreads;
    if (!threads.mayList(roomId, rootSeq) && !mayBeUnlisted) {
      this.#unreported.set(key, Math.max(seq, this.#unreported.get(key) ?? 0));
      return;
    }
    this.#threadMarkers.set(key, seq);
    this.#unreported.delete(key);
    threads.read(roomId, rootSeq, seq);
    if (before?.unread && !listed()?.unread) {
      store.setState(({ rooms }) => ({
        rooms: withUpdate(rooms, roomId, (room) => ({
          ...room,
          unreadThreads: Math.max(0, (room.unreadThreads ?? 0) - 1),
        })),
      }));
    }
    this.#change(roomId, (pending) => {
      pending.threads[rootSeq] = seq;
    });
  }

  /** Call when a thread is opened. Its marker may have moved back since this page last read it. */
  openThread(roomId: string, rootSeq: number): void {
    const key = `${roomId} ${rootSeq}`;
    this.held.delete(key);
    this.#threadMarkers.delete(key);
  }

  /** Marks a reply and the later ones as unread in their thread. The room's marker stays. */
  markThreadUnread({ roomId, seq, threadSeq: rootSeq = seq }: Message): void {
    const key = `${roomId} ${rootSeq}`;
    this.held.add(key);
    this.#unreported.delete(key);
    this.#chat.threads.unread(roomId, rootSeq, seq);
    this.#change(roomId, (pending) => {
      if ((pending.threads[rootSeq] ?? 0) >= seq) {
        pending.threads[rootSeq] = seq - 1;
      }
      pending.unreadReplies ??= {};
      pending.unreadReplies[rootSeq] = Math.min(pending.unreadReplies[rootSeq] ?? seq, seq);
    });
  }

  /** Restores a thread's marker after each own reply, until the returned function is called. */
  keepThreadMarker(roomId: string, rootSeq: number, readSeq: number): () => void {
    const key = `${roomId} ${rootSeq}`;
    this.#keptMarkers.set(key, readSeq);
    return () => this.#keptMarkers.delete(key);
  }

  /** Call on each connect. A waiting reply can follow replies that this page has not received yet. */
  connected(): void {
    const { client, threads } = this.#chat;
    this.#reloadsAtConnect = threads.list.reloads;
    this.#undone.clear();
    for (const { roomId, threadSeq = 0, state } of client.outbox.get()) {
      if (state !== "refused") {
        this.replying(roomId, threadSeq);
      }
    }
  }

  /**
   * Call when a reply is queued. It can follow replies that the page lacks: while the thread list dates
   * from before the connection, or while the list counts unread replies that the thread has not loaded.
   */
  replying(roomId: string, rootSeq: number): void {
    const { list } = this.#chat.threads;
    const thread = findThread(list.items, roomId, rootSeq);
    const key = `${roomId} ${rootSeq}`;
    const isOutdated = list.reloads === this.#reloadsAtConnect;
    if (thread && (isOutdated || (thread.unread > 0 && !this.#keptMarkers.has(key)))) {
      this.#delayedMarkers.set(key, thread.readSeq);
    }
  }

  /** The server marks a thread as read up to the user's own reply. This reverts that for unseen replies. */
  replied(roomId: string, rootSeq: number, seq: number): void {
    const { client, refresher } = this.#chat;
    const key = `${roomId} ${rootSeq}`;
    const kept = this.#keptMarkers.get(key);
    const delayed = this.#delayedMarkers.get(key);
    this.held.delete(key);
    if (delayed !== undefined) {
      refresher.enqueue(`replied ${key}`, async () => {
        const afterSeq = Math.max(delayed, this.#threadMarkers.get(key) ?? 0);
        const page = await client.api
          .messages(roomId, { threadSeq: rootSeq, afterSeq })
          .catch(unlessRejected);
        this.#delayedMarkers.delete(key);
        if (page?.messages.some((reply) => reply.seq < seq && reply.userId !== client.userId)) {
          this.#resetThread(roomId, rootSeq, afterSeq);
        }
      });
    } else if (kept !== undefined) {
      this.#resetThread(roomId, rootSeq, kept);
    } else {
      this.#threadMarkers.set(key, seq);
    }
  }

  #resetThread(roomId: string, rootSeq: number, readSeq: number): void {
    this.#threadMarkers.set(`${roomId} ${rootSeq}`, readSeq);
    this.#change(roomId, (pending) => {
      pending.unreadReplies = { ...pending.unreadReplies, [rootSeq]: rootSeq };
      pending.threads[rootSeq] = readSeq;
    });
  }

  /** Reports what the user read in threads before they appeared in the list. */
  reportListedThreads(): void {
    for (const { message } of this.#chat.threads.list.items) {
      const { roomId, seq } = message;
      this.thread(roomId, seq, this.#unreported.get(`${roomId} ${seq}`) ?? 0);
    }
  }

  mention(message: Message): void {
    const isShown = isInRoom(message);
    if (!isShown || !this.held.has(message.roomId)) {
      this.#change(message.roomId, (pending) => {
        pending.mentions[message.seq] = isShown;
      });
    }
  }

  /** Sends a room's pending reads now, so that they cannot overtake a request that follows. */
  async flush(roomId: string): Promise<void> {
    const { client, refresher } = this.#chat;
    const pending = this.#pending.get(roomId);
    const seq = pending?.seq;
    if (seq) {
      await client.api.markRead(roomId, seq).catch(unlessRejected);
      this.confirm(roomId, seq);
    }
    if (pending && needsRequest(pending)) {
      await refresher.runNow(`reads ${roomId}`, () => this.#send(roomId));
    }
  }

  /** The server's marker of the room has reached `seq`. */
  confirm(roomId: string, seq: number): void {
    const pending = this.#pending.get(roomId);
    if (pending?.seq && pending.seq <= seq) {
      pending.seq = 0;
      this.#persist(roomId, pending);
    }
  }

  /** The server reports an Undo like "mark unread". That must not hold a room that the user reads again by then. */
  expectUndo(roomId: string, readSeq: number): void {
    this.#undone.add(`${roomId} ${readSeq}`);
  }

  /** Drops the unsent reads that would undo "mark unread". */
  markedUnread({ roomId, readSeq }: MarkedUnread): void {
    if (!this.#undone.delete(`${roomId} ${readSeq}`)) {
      this.held.add(roomId);
    }
    this.#change(roomId, (pending) => {
      const isOnline = this.#chat.client.connection.get().status === "online";
      pending.seq = isOnline ? 0 : Math.min(pending.seq, readSeq);
      for (const [seq, isShown] of Object.entries(pending.mentions)) {
        if (isShown && Number(seq) > readSeq) {
          delete pending.mentions[seq];
        }
      }
    });
  }

  /** Returns a room as it will be once the server has the pending reads. */
  applyTo(room: Room): Room {
    const pending = this.#pending.get(room.roomId);
    if (!pending) {
      return room;
    }
    const { mentions = [] } = room;
    const unseen = mentions.filter(({ seq }) => !(seq in pending.mentions));
    const read = readUpTo(room, Math.min(pending.seq, room.lastSeq));
    return unseen.length < mentions.length ? withMentions(read, unseen) : read;
  }

  #change(roomId: string, change: (pending: Pending) => void): void {
    const { store, refresher } = this.#chat;
    const pending = this.#pending.get(roomId) ?? { seq: 0, threads: {}, mentions: {} };
    change(pending);
    this.#persist(roomId, pending);
    if (needsRequest(pending)) {
      refresher.enqueue(`reads ${roomId}`, () => this.#send(roomId));
    }
    store.setState(({ rooms }) => ({
      rooms: withUpdate(rooms, roomId, (room) => this.applyTo(room)),
    }));
  }

  /** Sends thread markers and mentions. The live connection sends the room's marker. */
  async #send(roomId: string): Promise<void> {
    const { client, rooms } = this.#chat;
    const pending = this.#pending.get(roomId);
    if (!pending) {
      return;
    }
    for (const [rootSeq, seq] of Object.entries(pending.unreadReplies ?? {})) {
      await client.api.threads.markUnread(roomId, seq).catch(unlessRejected);
      if (pending.unreadReplies?.[rootSeq] === seq) {
        delete pending.unreadReplies[rootSeq];
      }
      rooms.invalidateThreads(roomId);
    }
    for (const [rootSeq, seq] of Object.entries(pending.threads)) {
      await client.api.threads.markRead(roomId, Number(rootSeq), seq).catch(unlessRejected);
      if (pending.threads[rootSeq] === seq) {
        delete pending.threads[rootSeq];
      }
      rooms.invalidateThreads(roomId);
    }
    for (;;) {
      const seqs = Object.keys(pending.mentions).slice(0, BATCH_SIZE).map(Number);
      if (seqs.length === 0) {
        break;
      }
      await client.api.markMentionsRead(roomId, { seqs }).catch(unlessRejected);
      for (const seq of seqs) {
        delete pending.mentions[seq];
      }
    }
    this.#persist(roomId, pending);
    rooms.invalidate(roomId);
  }

  #persist(roomId: string, pending: Pending): void {
    this.#pending.set(roomId, pending);
    storePending(this.#key, roomId, pending);
  }
}
