import type { FollowedThread, ReadPositions, Room } from "@kodama/client";
import { currentTranslator } from "@kodama/ui/i18n";
import type { Chat } from "../chat";
import { perChat } from "../perChat";
import { isUnreadMention } from "./mentions";
import { type Rooms, readUpTo, withMentions } from "./rooms";
import { findThread } from "./threads";
import { offerUndo } from "./undo";
import type { ConversationRef } from "./viewpoints";

const historyOf = perChat(() => ({
  /** Requests run in order, so that an undo cannot overtake or follow the wrong one. */
  queue: Promise.resolve(true),
}));

/** Queues the request for a change that the page already shows in these rooms. Returns whether it succeeded. */
async function enqueue(
  chat: Chat,
  rooms: readonly ReadPositions[],
  request: () => Promise<unknown>,
): Promise<boolean> {
  const history = historyOf(chat);
  const { unsaved } = chat.rooms;
  const done = history.queue.then(() => chat.attempt(request));
  history.queue = done;
  for (const { roomId } of rooms) {
    unsaved.set(roomId, done);
  }
  const succeeded = await done;
  for (const { roomId } of rooms.filter(({ roomId }) => unsaved.get(roomId) === done)) {
    unsaved.delete(roomId);
    chat.rooms.touch(roomId); // A response that is still in flight can also lack the change.
  }
  return succeeded;
}

/** Returns the positions of everything that the page knows in a room. */
function knownPositions(room: Room, withThreads: boolean): ReadPositions {
  const { roomId, lastSeq, mentions = [], unreadThreads } = room;
  return {
    roomId,
    seq: lastSeq,
    // A room lists only its newest mentions, and `allMentions` omits one that an edit has just added.
    ...(mentions.length > 0 && { allMentions: true, mentions: mentions.map(({ seq }) => seq) }),
    ...(withThreads && !!unreadThreads && { allThreads: true }),
  };
}

/** Marks the messages and mentions of rooms as read. Their threads keep their markers. */
export function markRoomsRead(chat: Chat, rooms: readonly Room[]): Promise<void> {
  return markRead(
    chat,
    rooms.map((room) => knownPositions(room, false)),
  );
}

/** Returns the positions of everything unread, including muted rooms and threads that are not loaded. */
export function allUnreadPositions(chat: Chat): ReadPositions[] {
  return [...chat.store.getState().rooms.values()]
    .filter((room) => room.role && (room.unread || room.unreadMentions || room.unreadThreads))
    .map((room) => knownPositions(room, true));
}

interface MarkOptions {
  /** The text of the notice. */
  readonly text?: string;
  /** Called when the change is undone, or has failed. */
  readonly onRevert?: () => void;
  /** Undoes a change that belongs to the same step, before the positions are restored. */
  readonly undo?: () => Promise<unknown>;
}

/**
 * Marks positions as read with one request, and offers Undo. The change shows at once. If the
 * request fails, the change is reverted and a toast shows the reason.
 */
export async function markRead(
  chat: Chat,
  rooms: readonly ReadPositions[],
  options: MarkOptions = {},
): Promise<void> {
  const t = currentTranslator();
  const { inbox } = chat.client.api;
  const before = snapshotOf(chat);
  applyLocally(chat, rooms);
  let isReverted = false;
  const revert = () => {
    if (!isReverted) {
      isReverted = true;
      restoreLocally(chat, rooms, before);
      options.onRevert?.();
    }
  };
  let previous: readonly ReadPositions[] = [];
  const marked =
    rooms.length === 0 ||
    enqueue(chat, rooms, async () => {
      // The response must contain what the user had read before.
      await Promise.all(rooms.map(({ roomId }) => chat.reads.flush(roomId)));
      previous = (await inbox.markRead({ rooms })).rooms;
    });
  // Nothing is awaited before the last request is queued, so that quick steps keep their order.
  const undo = async () => {
    holdRooms(chat, rooms, before);
    revert();
    if (options.undo) {
      void enqueue(chat, rooms, async () => {
        await options.undo?.();
        restoreLocally(chat, rooms, before); // A thread has a marker only while it is followed.
      });
    }
    if (!(await enqueue(chat, rooms, () => markUnread(chat, previous)))) {
      isReverted = false;
      applyLocally(chat, rooms);
      offerUndo(chat, t("inbox.undoFailed"), undo);
    }
  };
  offerUndo(chat, options.text ?? t("inbox.marked", { count: rooms.length }), undo);
  if (!(await marked)) {
    revert();
    chat.rooms.loadSoon(); // The server may have applied a request whose response was lost.
  }
}

/** Returns a function that makes unread again what the user reads in a conversation from now on. */
export function rememberUnread(chat: Chat, { roomId, root }: ConversationRef): () => void {
  const before = snapshotOf(chat);
  const markerIn = ({ rooms, threads }: Snapshot) =>
    (root ? findThread(threads, roomId, root) : rooms.get(roomId))?.readSeq;
  return () => {
    const now = snapshotOf(chat);
    const mentions = (before.rooms.get(roomId)?.mentions ?? [])
      .map(({ seq }) => seq)
      .filter((seq) => !isUnreadMention(now.rooms.get(roomId), seq));
    const seq = markerIn(before);
    const hasMoved = seq !== undefined && seq < (markerIn(now) ?? 0);
    if (hasMoved || mentions.length > 0) {
      const marker = hasMoved && (root ? { threads: [{ threadSeq: root, seq }] } : { seq });
      const rooms = [{ roomId, mentions, ...marker }];
      restoreLocally(chat, rooms, before);
      void enqueue(chat, rooms, async () => {
        await chat.reads.flush(roomId);
        await markUnread(chat, rooms);
      });
    }
  };
}

async function markUnread(chat: Chat, rooms: readonly ReadPositions[]): Promise<void> {
  for (const { roomId, seq } of rooms) {
    if (seq !== undefined) {
      chat.reads.expectUndo(roomId, seq);
    }
  }
  if (rooms.length > 0) {
    await chat.client.api.inbox.markUnread({ rooms });
  }
}

/** Keeps an open room from being read again when its marker moves back to the snapshot. */
function holdRooms(chat: Chat, list: readonly ReadPositions[], before: Snapshot): void {
  for (const { roomId, seq = 0 } of list) {
    if ((before.rooms.get(roomId)?.readSeq ?? seq) < seq) {
      chat.reads.held.add(roomId);
    }
  }
}

interface Snapshot {
  readonly rooms: Rooms;
  readonly threads: readonly FollowedThread[];
}

function snapshotOf(chat: Chat): Snapshot {
  return { rooms: chat.store.getState().rooms, threads: chat.threads.list.items };
}

function updateRooms(
  chat: Chat,
  list: readonly ReadPositions[],
  update: (room: Room, positions: ReadPositions) => Room,
): void {
  const rooms = new Map(chat.store.getState().rooms);
  for (const positions of list) {
    const room = rooms.get(positions.roomId);
    if (room) {
      chat.rooms.touch(room.roomId);
      rooms.set(room.roomId, update(room, positions));
    }
  }
  chat.store.setState({ rooms });
}

/** Returns the threads that have unread replies and a marker in the list, each with that marker. */
function markedThreads(list: readonly ReadPositions[], threads: readonly FollowedThread[]) {
  const byRoom = new Map(list.map((positions) => [positions.roomId, positions]));
  return threads.flatMap((thread) => {
    const seq = threadMarker(byRoom.get(thread.message.roomId), thread.message.seq);
    return seq !== undefined && thread.unread > 0 ? { ...thread, seq } : [];
  });
}

function applyLocally(chat: Chat, list: readonly ReadPositions[]): void {
  for (const { message, seq } of markedThreads(list, chat.threads.list.items)) {
    chat.threads.read(message.roomId, message.seq, seq);
  }
  updateRooms(chat, list, withPositionsRead);
}

/** Reverts the listed positions to a snapshot, and keeps what has arrived since. */
function restoreLocally(chat: Chat, list: readonly ReadPositions[], before: Snapshot): void {
  const marked = markedThreads(list, before.threads);
  const countOf = ({ message }: FollowedThread) => message.replies?.count ?? 0;
  chat.threads.list.change((threads) =>
    threads.map((thread) => {
      const old = findThread(marked, thread.message.roomId, thread.message.seq) ?? thread;
      const arrived = Math.min(thread.unread, Math.max(0, countOf(thread) - countOf(old)));
      return old.readSeq < thread.readSeq
        ? { ...thread, readSeq: old.readSeq, unread: old.unread + arrived }
        : thread;
    }),
  );
  updateRooms(chat, list, (room, positions) =>
    withPositionsUnread(room, positions, before.rooms.get(room.roomId) ?? room),
  );
}

function threadMarker(positions: ReadPositions | undefined, rootSeq: number): number | undefined {
  return positions?.allThreads
    ? positions.seq
    : positions?.threads?.find(({ threadSeq }) => threadSeq === rootSeq)?.seq;
}

function withPositionsRead(
  room: Room,
  { seq = 0, mentions, threads = [], allThreads }: ReadPositions,
): Room {
  const unseen = (room.mentions ?? []).filter((mention) => !mentions?.includes(mention.seq));
  return {
    ...withMentions(readUpTo(room, seq), unseen),
    unreadThreads: allThreads ? 0 : Math.max(0, (room.unreadThreads ?? 0) - threads.length),
  };
}

function withPositionsUnread(
  room: Room,
  { seq, mentions, threads, allThreads }: ReadPositions,
  before: Room,
): Room {
  const unseen = [
    ...(room.mentions ?? []).filter((mention) => !mentions?.includes(mention.seq)),
    ...(before.mentions ?? []).filter((mention) => mentions?.includes(mention.seq)),
  ];
  return {
    ...withMentions(
      room,
      unseen.sort((a, b) => b.seq - a.seq),
    ),
    ...(seq !== undefined &&
      before.readSeq < room.readSeq && {
        readSeq: before.readSeq,
        unread: before.unread + Math.min(room.unread, room.lastSeq - before.lastSeq),
      }),
    ...((threads || allThreads) && { unreadThreads: before.unreadThreads ?? 0 }),
  };
}
