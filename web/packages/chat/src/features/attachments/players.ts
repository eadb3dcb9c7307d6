import type { ReactNode } from "react";
import { createStore, useStore } from "zustand";
import { useChat } from "../../chat/context";
import { perChat } from "../../chat/perChat";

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

/** Owns the audio and video players of all messages, so that a player can outlive its row. */
export function MediaPlayers() {
  return useStore(playersOf(useChat())).all.map(({ node }) => node);
}
