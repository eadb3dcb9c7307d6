import { createContext, useContext } from "react";
import { useStore } from "zustand";
import type { Chat } from "./chat";
import type { ChatState } from "./store/store";

const ChatContext = createContext<Chat | null>(null);

export const ChatProvider = ChatContext.Provider;

/** The chat of the person who is signed in. */
export function useChat(): Chat {
  const chat = useContext(ChatContext);
  if (chat === null) {
    throw new Error("nobody is signed in here");
  }
  return chat;
}

/** A part of the state; the component renders again when that part changes. */
export function useChatState<T>(part: (state: ChatState) => T): T {
  return useStore(useChat().store, part);
}
