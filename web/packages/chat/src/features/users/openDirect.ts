import type { Room, User } from "@kodama/client";
import type { Navigation } from "@kodama/ui/browser";
import type { Chat } from "../../chat/chat";
import type { ChatState } from "../../chat/store/store";

/** Returns the direct room with a user, if it is loaded. */
export function directRoomWith({ rooms }: ChatState, userId: string): Room | undefined {
  return [...rooms.values()].find(({ peer }) => peer?.userId === userId);
}

/**
 * Opens the direct conversation with a user. A new one gets its room with the first message, so
 * the other user sees nothing before. Notes to self and a bot's Home tab need their room at once.
 */
export async function openDirect(
  chat: Chat,
  navigate: Navigation["navigate"],
  user: User,
): Promise<void> {
  const state = chat.store.getState();
  const { userId, bot } = user;
  const room =
    directRoomWith(state, userId) ??
    (bot || userId === state.self.userId ? await chat.rooms.direct(user) : undefined);
  navigate(room ? { page: "room", roomId: room.roomId } : { page: "direct", userId });
}
