import { type ReactNode, useEffect } from "react";
import { createStore, useStore } from "zustand";
import { useChat } from "../../chat/context";
import { perChat } from "../../chat/perChat";
import { joinedCallIds } from "../../chat/store/joinedCalls";
import type { ChatState } from "../../chat/store/store";
import { pausePlayers } from "../voice/exclusivePlayback";

export interface Player {
  readonly fileId: string;
  /** Contains the player, and moves between its message and the floating panel. */
  readonly element: HTMLElement;
  readonly node: ReactNode;
}

export const playersOf = perChat(() =>
  createStore<{ readonly all: readonly Player[]; readonly floating?: Player | undefined }>(() => ({
    all: [],
  })),
);

/** A player would drown out the call, and the microphone would pick it up. */
function pauseForCall(now: ChatState, before: ChatState): void {
  const isNew = (callId: string) => !joinedCallIds(before).includes(callId);
  if (now.calls !== before.calls && joinedCallIds(now).some(isNew)) {
    pausePlayers();
  }
}

/** Owns the audio and video players of all messages, so that a player can outlive its row. */
export function MediaPlayers() {
  const chat = useChat();
  useEffect(() => chat.store.subscribe(pauseForCall), [chat]);
  return useStore(playersOf(chat)).all.map(({ node }) => node);
}
