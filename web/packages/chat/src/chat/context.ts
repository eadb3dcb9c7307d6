import type { Message, TeamPermission } from "@kodama/client";
import { createContext, useContext } from "react";
import { useStore } from "zustand";
import type { Chat } from "./chat";
import type { ChatState } from "./store/store";

const ChatContext = createContext<Chat | null>(null);

export const ChatProvider = ChatContext.Provider;

/** Returns the signed-in user's chat. */
export function useChat(): Chat {
  const chat = useContext(ChatContext);
  if (chat === null) {
    throw new Error("no signed-in user");
  }
  return chat;
}

/** Selects part of the chat state and re-renders when it changes. */
export function useChatState<T>(part: (state: ChatState) => T): T {
  return useStore(useChat().store, part);
}

/** Whether the signed-in user is a guest. */
export function useIsGuest(): boolean {
  return useChatState((state) => state.self.guest === true);
}

/** Whether an application manages the user, who then cannot edit the profile or open direct rooms. */
export function useIsManaged(): boolean {
  return useChatState((state) => state.self.managed === true);
}

/** Whether the signed-in user has a permission. True while the server has not listed them. */
export function usePermission(permission: TeamPermission): boolean {
  return useChatState(({ self }) => self.permissions?.includes(permission) ?? true);
}

/** Whether the signed-in user has blocked this user. */
export function useIsBlocked(userId: string | undefined): boolean {
  return useChatState((state) => state.blocked.has(userId ?? ""));
}

type Authored = Partial<Pick<Message, "userId" | "messageType">>;

/** Whether a block hides the message. It never hides a type that only the backend can send. */
export function isHiddenByBlock({ blocked, self }: ChatState, message?: Authored | null): boolean {
  return (
    blocked.has(message?.userId ?? "") &&
    !self.backendMessageTypes?.includes(message?.messageType ?? "")
  );
}

export function useIsHiddenByBlock(message: Authored | null | undefined): boolean {
  return useChatState((state) => isHiddenByBlock(state, message));
}

/** Whether the user may open the Administration area. */
export function useCanAdminister(): boolean {
  return useChatState(({ self }) => self.admin === true || self.userManager === true);
}
