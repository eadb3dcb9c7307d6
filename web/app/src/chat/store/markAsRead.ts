import type { Room } from "@kodama/client";
import type { Chat } from "../chat";

/** Marks a room's messages and all its mentions as read. Its threads keep their markers. */
export async function markRoomRead(chat: Chat, { roomId, lastSeq }: Room): Promise<void> {
  chat.reads.held.delete(roomId);
  chat.reads.room(roomId, lastSeq);
  await chat.client.api.markMentionsRead(roomId, { all: true });
  await chat.rooms.loadOne(roomId);
}

/** Marks all mentions and followed threads as read. Rooms keep their markers. */
export async function markAllRead(chat: Chat): Promise<void> {
  const { api } = chat.client;
  const rooms = [...chat.store.getState().rooms.values()];
  for (const { roomId } of rooms.filter((room) => room.unreadMentions)) {
    await api.markMentionsRead(roomId, { all: true });
    await chat.rooms.loadOne(roomId);
  }
  let remaining = rooms.reduce((sum, room) => sum + (room.unreadThreads ?? 0), 0);
  let cursor: string | undefined;
  do {
    const page = await api.threads.list({ limit: 200, cursor });
    for (const { message } of page.threads.filter(({ unread }) => unread > 0)) {
      chat.reads.thread(message.roomId, message.seq, message.replies?.lastSeq ?? 0);
      remaining--;
    }
    cursor = page.nextCursor;
  } while (cursor !== undefined && remaining > 0);
  chat.refresher.flush();
}
