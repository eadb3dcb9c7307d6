import type { Message, Room } from "@kodama/client";
import type { Chat } from "../../chat/chat";
import { useChat, useChatState } from "../../chat/context";

/** Whether the user can add to a room: it is joined, not archived, and not a direct room that they blocked. */
export function isWritable({ store }: Chat, { archived, peer, role }: Room): boolean {
  return role !== null && !archived && !(peer && store.getState().blocked.has(peer.userId));
}

/** Whether the user may post in the room itself. All members may reply in threads. */
export function mayPost({ postsFrom, role }: Room): boolean {
  return postsFrom !== "admins" || role !== "member";
}

/** Whether the room lets the user pin, set the topic and add colleagues without a role. */
export function managesAsMember(room: Room, isGuest: boolean): boolean {
  return (
    !!room.membersManage &&
    room.role === "member" &&
    !isGuest &&
    !room.managed &&
    room.postsFrom !== "admins"
  );
}

/** Whether the user can send a message to a room outside a thread. */
export function canPost(chat: Chat, room: Room): boolean {
  return isWritable(chat, room) && mayPost(room);
}

/** Whether the user can edit a message: one of their own, or a note in a room where they may post. */
export function canEdit(chat: Chat, room: Room, { userId, note }: Message): boolean {
  const isOwn = userId === chat.client.userId;
  return isWritable(chat, room) && (isOwn || (note !== undefined && mayPost(room)));
}

export function useCanEditNote(message: Message | null | undefined): boolean {
  const chat = useChat();
  return useChatState(({ rooms }) => {
    const room = message?.note && rooms.get(message.roomId);
    return !!room && canEdit(chat, room, message);
  });
}
