import type { FollowedThread, ReadPositions, Room } from "@kodama/client";
import { currentTranslator } from "@kodama/ui/i18n";
import type { Chat } from "../chat";
import { perChat } from "../perChat";
import { readUpTo, withMentions } from "./rooms";
import { findThread } from "./threads";
import { offerUndo } from "./undo";

const historyOf = perChat(() => ({
  /** Requests run in order, so that an undo cannot overtake or follow the wrong one. */
  queue: Promise.resolve(true),
}));

function enqueue(chat: Chat, request: () => Promise<unknown>): Promise<boolean> {
  const history = historyOf(chat);
  history.queue = history.queue.then(() => chat.attempt(request));
  return history.queue;
}

/** Returns the positions of everything that the page knows in a room. */
export function knownPositions(room: Room, withThreads: boolean): ReadPositions {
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
  const restore = applyLocally(chat, rooms);
  const revert = () => {
    restore();
    options.onRevert?.();
  };
  let previous: readonly ReadPositions[] = [];
  const marked =
    rooms.length === 0 ||
    enqueue(chat, async () => {
      previous = (await inbox.markRead({ rooms })).rooms;
    });
  const undo = async () => {
    if (options.undo) {
      await enqueue(chat, options.undo);
    }
    if (!(await marked)) {
      return;
    }
    revert();
    if (rooms.length > 0 && !(await enqueue(chat, () => inbox.markUnread({ rooms: previous })))) {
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

/** Returns a function that reverts the change, and keeps what has arrived since. */
function applyLocally(chat: Chat, list: readonly ReadPositions[]): () => void {
  const before = chat.store.getState().rooms;
  const byRoom = new Map(list.map((positions) => [positions.roomId, positions]));
  const updateRooms = (update: (room: Room, positions: ReadPositions) => Room) => {
    const rooms = new Map(chat.store.getState().rooms);
    for (const [roomId, positions] of byRoom) {
      const room = rooms.get(roomId);
      if (room) {
        chat.rooms.touch(roomId);
        rooms.set(roomId, update(room, positions));
      }
    }
    chat.store.setState({ rooms });
  };

  const readThreads: FollowedThread[] = [];
  for (const thread of chat.threads.list.items) {
    const { roomId, seq: rootSeq } = thread.message;
    const seq = threadMarker(byRoom.get(roomId), rootSeq);
    if (seq && thread.unread > 0) {
      readThreads.push(thread);
      chat.threads.read(roomId, rootSeq, seq);
    }
  }
  updateRooms(withPositionsRead);

  return () => {
    chat.threads.list.change((threads) =>
      threads.map((thread) => {
        const { readSeq, unread } =
          findThread(readThreads, thread.message.roomId, thread.message.seq) ?? thread;
        return readSeq < thread.readSeq
          ? { ...thread, readSeq, unread: unread + thread.unread }
          : thread;
      }),
    );
    updateRooms((room, positions) =>
      withPositionsUnread(room, positions, before.get(room.roomId) ?? room),
    );
  };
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
        unread: before.unread + room.unread,
      }),
    ...((threads || allThreads) && { unreadThreads: before.unreadThreads ?? 0 }),
  };
}
